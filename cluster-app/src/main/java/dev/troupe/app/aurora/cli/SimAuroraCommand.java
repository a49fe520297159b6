package dev.troupe.app.aurora.cli;

import dev.troupe.app.options.SimulationCommand;
import dev.troupe.aurora.volume.AuroraSimulation;
import picocli.CommandLine.Command;

/** Simulated runs of Aurora's volume. */
@Command(
    name = "aurora",
    description = {
      "Simulates Aurora's volume, and checks serializability.",
      "Writers, segments, the manager and whole zones fail. Exits with 0 only if every seed passes."
    })
final class SimAuroraCommand extends SimulationCommand {

  @Override
  public Integer call() throws Exception {
    return play(
        "./troupe sim aurora",
        "Transactions on six copies",
        AuroraSimulation.FAULTS,
        AuroraSimulation::new);
  }
}
