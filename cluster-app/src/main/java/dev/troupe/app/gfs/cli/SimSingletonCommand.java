package dev.troupe.app.gfs.cli;

import dev.troupe.app.options.SimulationCommand;
import dev.troupe.replicated.sim.SingletonSimulation;
import picocli.CommandLine.Command;

/** Simulated runs of the replicated journal, a singleton and a lease. */
@Command(
    name = "singleton",
    description = {
      "Simulates the replicated journal, a singleton and a lease.",
      "Writers and holders compete while nodes, links, clocks and disks fail. Then the "
          + "faults end, and every node must be served. Exits with 0 only if every seed "
          + "passes."
    })
final class SimSingletonCommand extends SimulationCommand {

  @Override
  public Integer call() throws Exception {
    return play(
        "./troupe sim singleton",
        "Journal, singleton and lease on three members and a client",
        SingletonSimulation.FAULTS,
        SingletonSimulation::new);
  }
}
