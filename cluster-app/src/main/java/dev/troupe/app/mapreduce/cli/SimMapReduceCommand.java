package dev.troupe.app.mapreduce.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.options.SimulationCommand;
import dev.troupe.mapreduce.LargeJob;
import dev.troupe.mapreduce.MapReduceSimulation;
import dev.troupe.mapreduce.PaperFigures;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulated runs of MapReduce. */
@Command(
    name = "mapreduce",
    description = {
      "Simulates MapReduce: jobs, coordinators and workers.",
      "Nodes, links, clocks, disks and the file system fail. Then the faults end. Each "
          + "job must end with the output of a sequential run, or with its own error, and "
          + "leave nothing behind. Exits with 0 only if every seed passes."
    })
final class SimMapReduceCommand extends SimulationCommand {

  private static final int WORKERS_OF_FIGURES = 20;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "" + MapReduceSimulation.WORKERS,
      description = "Workers; jobs and faults grow with them (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--large",
      description = "Run the paper's job of 200,000 map tasks on 2,000 modelled workers instead.")
  private boolean large;

  @Option(
      names = "--figures",
      description = "Measure the paper's cases instead: a slow worker, and killed workers.")
  private boolean figures;

  @Override
  public Integer call() throws Exception {
    if (!large && !figures) {
      return runSeeds();
    }
    if (spec.commandLine().getParseResult().matchedOptions().size() > 1) {
      throw CommandFailure.usage("--large and --figures take no other option");
    }
    return playOnce(large ? this::runLarge : this::runFigures);
  }

  private int runSeeds() throws Exception {
    try {
      new MapReduceSimulation("").withNodes(nodes);
    } catch (IllegalArgumentException outOfBounds) {
      throw CommandFailure.usage("--nodes " + outOfBounds.getMessage());
    }
    return seeds.play(
        "./troupe sim mapreduce"
            + (nodes == MapReduceSimulation.WORKERS ? "" : " --nodes " + nodes),
        "MapReduce with %s workers, one of whose nodes coordinates, too; each seed %s virtual seconds with jobs and faults, and as long without as it takes."
            .formatted(nodes, MapReduceSimulation.FAULTS.toSeconds()),
        replay -> new MapReduceSimulation(replay).withNodes(nodes),
        out());
  }

  private void runLarge() {
    LargeJob.Size size = LargeJob.Size.PAPER;
    line(
        "%,d map tasks and %,d reduce tasks on %,d modelled workers, in virtual time.",
        size.maps(), size.reduces(), size.workers());
    long begin = System.nanoTime();
    LargeJob.Result result = LargeJob.run(size, progress -> line("%s", progress));
    line(
        "Done in %d virtual seconds with %,d attempts; the run took %d s for %,d reports.",
        result.virtual().toSeconds(),
        result.attempts(),
        Duration.ofNanos(System.nanoTime() - begin).toSeconds(),
        result.reports());
    line(
        "At most %d MB of heap were in use, and the largest message had %d KB.",
        result.heapBytes() / 1_000_000, result.messageBytes() / 1_000);
  }

  private void runFigures() throws IOException {
    line(
        "A job on %d workers, in virtual time. The slow worker takes %d times as long.",
        WORKERS_OF_FIGURES, PaperFigures.SLOWER);
    line("%-34s %7s %7s %6s %9s %8s", "case", "seconds", "longer", "tasks", "attempts", "fetches");
    double normal = 0;
    for (PaperFigures.Case which : PaperFigures.Case.values()) {
      PaperFigures.Result result = PaperFigures.run(which, WORKERS_OF_FIGURES);
      double seconds = result.time().toMillis() / 1e3;
      normal = which == PaperFigures.Case.NORMAL ? seconds : normal;
      line(
          "%-34s %7.1f %6.0f%% %6d %9d %8d",
          which.text(),
          seconds,
          100 * (seconds / normal - 1),
          result.tasks(),
          result.attempts(),
          result.fetches());
    }
  }
}
