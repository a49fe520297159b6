package dev.troupe.app.gfs.cli;

import dev.troupe.app.options.SimOptions;
import dev.troupe.replicated.sim.SingletonSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of the replicated journal, a singleton and a lease. */
@Command(
    name = "singleton",
    description = {
      "Simulates the replicated journal, a singleton and a lease.",
      "Writers and holders compete while nodes, links, clocks and disks fail. Then the "
          + "faults end, and every node must be served. Exits with 0 only if every seed "
          + "passes."
    })
final class SimSingletonCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private SimOptions seeds;

  @Override
  public Integer call() throws Exception {
    return seeds.play(
        "./troupe sim singleton",
        "Journal, singleton and lease on three members and a client; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(SingletonSimulation.FAULTS.toSeconds()),
        SingletonSimulation::new,
        spec.commandLine().getOut());
  }
}
