package dev.troupe.app.mapreduce.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.options.SimOptions;
import dev.troupe.mapreduce.LargeJob;
import dev.troupe.mapreduce.MapReduceSimulation;
import dev.troupe.mapreduce.PaperFigures;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Simulated runs of MapReduce. */
@Command(
    name = "mapreduce",
    description = {
      "Simulates MapReduce: jobs, coordinators and workers.",
      "Nodes, links, clocks, disks and the file system fail. Then the faults end. Each "
          + "job must end with the output of a sequential run, or with its own error, and "
          + "leave nothing behind. Exits with 0 only if every seed passes."
    })
final class SimMapReduceCommand implements Callable<Integer> {

  private static final int WORKERS_OF_FIGURES = 20;

  @Spec private CommandSpec spec;

  @Mixin private SimOptions seeds;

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
    PrintWriter out = spec.commandLine().getOut();
    if (!large && !figures) {
      return runSeeds(out);
    }
    if (spec.commandLine().getParseResult().matchedOptions().size() > 1) {
      throw CommandFailure.usage("--large and --figures take no other option");
    }
    try {
      if (large) {
        runLarge(out);
      } else {
        runFigures(out);
      }
      return ExitCode.OK;
    } catch (AssertionError finding) {
      out.println("FOUND: " + finding.getMessage());
      return ExitCode.FAILED;
    }
  }

  private int runSeeds(PrintWriter out) throws Exception {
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
        out);
  }

  private static void runLarge(PrintWriter out) {
    LargeJob.Size size = LargeJob.Size.PAPER;
    line(
        out,
        "%,d map tasks and %,d reduce tasks on %,d modelled workers, in virtual time.",
        size.maps(),
        size.reduces(),
        size.workers());
    long begin = System.nanoTime();
    LargeJob.Result result = LargeJob.run(size, progress -> line(out, "%s", progress));
    line(
        out,
        "Done in %d virtual seconds with %,d attempts; the run took %d s for %,d reports.",
        result.virtual().toSeconds(),
        result.attempts(),
        Duration.ofNanos(System.nanoTime() - begin).toSeconds(),
        result.reports());
    line(
        out,
        "At most %d MB of heap were in use, and the largest message had %d KB.",
        result.heapBytes() / 1_000_000,
        result.messageBytes() / 1_000);
  }

  private static void runFigures(PrintWriter out) throws IOException {
    line(
        out,
        "A job on %d workers, in virtual time. The slow worker takes %d times as long.",
        WORKERS_OF_FIGURES,
        PaperFigures.SLOWER);
    line(
        out,
        "%-34s %7s %7s %6s %9s %8s",
        "case",
        "seconds",
        "longer",
        "tasks",
        "attempts",
        "fetches");
    double normal = 0;
    for (PaperFigures.Case which : PaperFigures.Case.values()) {
      PaperFigures.Result result = PaperFigures.run(which, WORKERS_OF_FIGURES);
      double seconds = result.time().toMillis() / 1e3;
      normal = which == PaperFigures.Case.NORMAL ? seconds : normal;
      line(
          out,
          "%-34s %7.1f %6.0f%% %6d %9d %8d",
          which.text(),
          seconds,
          100 * (seconds / normal - 1),
          result.tasks(),
          result.attempts(),
          result.fetches());
    }
  }

  private static void line(PrintWriter out, String format, Object... values) {
    out.println(String.format(Locale.ROOT, format, values));
    out.flush();
  }
}
