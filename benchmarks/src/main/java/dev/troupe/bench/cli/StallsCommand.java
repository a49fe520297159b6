package dev.troupe.bench.cli;

import dev.troupe.bench.redis.Shape;
import dev.troupe.bench.redis.StallBench;
import dev.troupe.bench.redis.StallPlan;
import dev.troupe.bench.redis.Stalls;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** Snapshots of a large collection beside those of as many strings. */
@Command(
    name = StallsCommand.NAME,
    description = {
      "Measures writes during snapshots of collections.",
      "Three nodes hold one large collection, or as many strings, while a client writes."
    })
final class StallsCommand extends ReportingCommand {

  static final String NAME = "stalls";

  private static final int MAX_ELEMENTS = 100_000_000;
  private static final int MAX_SNAPSHOTS = 100;

  @Option(
      names = "--types",
      paramLabel = "TYPE",
      split = ",",
      defaultValue = "string,hash,list,zset",
      description = "What holds the elements (default: ${DEFAULT-VALUE}).")
  private List<Shape> shapes;

  @Option(
      names = "--elements",
      paramLabel = "N",
      defaultValue = "1000000",
      description = "Elements, with values of 64 bytes (default: ${DEFAULT-VALUE}).")
  private int elements;

  @Option(
      names = "--snapshots",
      paramLabel = "N",
      defaultValue = "3",
      description = "Snapshots in each run, at least (default: ${DEFAULT-VALUE}).")
  private int snapshots;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs, each with nodes started anew (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "20",
      description = "Warm-up time after the store is filled (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Override
  public Integer call() throws Exception {
    reporting.within("--elements", elements, 1, MAX_ELEMENTS);
    reporting.within("--snapshots", snapshots, 1, MAX_SNAPSHOTS);
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--warm-up", warmUp, 0, Bounds.MAX_SECONDS);
    StallPlan plan =
        new StallPlan(
            shapes, elements, snapshots, runs, Duration.ofSeconds(warmUp), reporting.data(NAME));
    reporting.begin();
    Stalls stalls = new StallBench(plan, Launcher.path(spec), reporting::progress).run();
    reporting.end(NAME, stalls.table(), plan.figures(), stalls.summary(), stalls.samples());
    return ExitCode.OK;
  }
}
