package dev.troupe.app.frangipani.cli;

import dev.troupe.app.options.SimOptions;
import dev.troupe.frangipani.FrangipaniSimulation;
import dev.troupe.frangipani.VfsSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Simulated runs of the shared file system. */
@Command(
    name = "frangipani",
    description = {
      "Simulates Frangipani, and checks linearizability.",
      "Workstations, the lock server and Petal's servers crash, pause and lose their links. "
          + "fsck checks snapshots meanwhile. Exits with 0 only if every seed passes."
    })
final class SimFrangipaniCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private SimOptions seeds;

  @Option(
      names = "--mounts",
      description = "Simulate mounted folders: kernels' caches and advisory locks.")
  private boolean mounts;

  @Override
  public Integer call() throws Exception {
    if (mounts) {
      return seeds.play(
          "./troupe sim frangipani --mounts",
          "Frangipani with 3 mounts, which crash and lose their leases, and 1 server.",
          VfsSimulation::new,
          spec.commandLine().getOut());
    }
    return seeds.play(
        "./troupe sim frangipani",
        "Frangipani with 3 workstations and 3 or 4 servers; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(FrangipaniSimulation.FAULTS.toSeconds()),
        FrangipaniSimulation::new,
        spec.commandLine().getOut());
  }
}
