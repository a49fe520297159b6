package dev.troupe.app.cli;

import dev.troupe.gfs.GfsSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of the file system. */
@Command(
    name = "gfs",
    description =
        "The file system GFS, its chunkservers and users: crashes, power failures, pauses, cuts, lost, "
            + "doubled and late messages, bad clocks, slow, full, failing and lost disks, bits that rot; "
            + "then quiet, in which all must be served and each chunk has its replicas again. At the end "
            + "all that was acknowledged is read. Exit status 0 only if every seed passed.")
final class SimGfsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private SimOptions seeds;

  @Override
  public Integer call() throws Exception {
    return seeds.play(
        "./troupe sim gfs",
        "GFS with a master, %s chunkservers and %s users; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(
                GfsSimulation.SERVERS, GfsSimulation.USERS, GfsSimulation.FAULTS.toSeconds()),
        GfsSimulation::new,
        spec.commandLine().getOut());
  }
}
