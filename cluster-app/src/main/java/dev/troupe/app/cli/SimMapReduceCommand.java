package dev.troupe.app.cli;

import dev.troupe.mapreduce.MapReduceSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of MapReduce. */
@Command(
    name = "mapreduce",
    description =
        "MapReduce jobs, their coordinators and workers: crashes, power failures, pauses, cuts, lost, "
            + "doubled and late messages, bad clocks, slow, full, failing and lost disks, a file system "
            + "that fails; then quiet, in which each job must end, with the output of a sequential run or "
            + "with its own mistake, and leave nothing behind. Exit status 0 only if every seed passed.")
final class SimMapReduceCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private SimOptions seeds;

  @Override
  public Integer call() throws Exception {
    return seeds.play(
        "./troupe sim mapreduce",
        "MapReduce with %s workers, one of whose nodes coordinates, too; each seed %s virtual seconds with jobs and faults, and as long without as it takes."
            .formatted(MapReduceSimulation.WORKERS, MapReduceSimulation.FAULTS.toSeconds()),
        MapReduceSimulation::new,
        spec.commandLine().getOut());
  }
}
