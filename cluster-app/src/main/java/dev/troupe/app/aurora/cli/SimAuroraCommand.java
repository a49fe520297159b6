package dev.troupe.app.aurora.cli;

import dev.troupe.app.options.SimOptions;
import dev.troupe.aurora.volume.AuroraSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of Aurora's volume. */
@Command(
    name = "aurora",
    description = {
      "Simulates Aurora's volume, and checks serializability.",
      "Writers, segments, the manager and whole zones fail. Exits with 0 only if every seed passes."
    })
final class SimAuroraCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private SimOptions seeds;

  @Override
  public Integer call() throws Exception {
    return seeds.play(
        "./troupe sim aurora",
        "Transactions on six copies; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(AuroraSimulation.FAULTS.toSeconds()),
        AuroraSimulation::new,
        spec.commandLine().getOut());
  }
}
