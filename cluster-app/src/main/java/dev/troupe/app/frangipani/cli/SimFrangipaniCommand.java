package dev.troupe.app.frangipani.cli;

import dev.troupe.app.options.SimulationCommand;
import dev.troupe.frangipani.FrangipaniSimulation;
import dev.troupe.frangipani.VfsSimulation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulated runs of the shared file system. */
@Command(
    name = "frangipani",
    description = {
      "Simulates Frangipani, and checks linearizability.",
      "Workstations, the lock server and Petal's servers crash, pause and lose their links. "
          + "fsck checks snapshots meanwhile. Exits with 0 only if every seed passes."
    })
final class SimFrangipaniCommand extends SimulationCommand {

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
          out());
    }
    return play(
        "./troupe sim frangipani",
        "Frangipani with 3 workstations and 3 or 4 servers",
        FrangipaniSimulation.FAULTS,
        FrangipaniSimulation::new);
  }
}
