package dev.troupe.bench.cli;

import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** How often and how long systems are measured that take turns. */
final class TurnOptions {
  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Runs of each system (default: ${DEFAULT-VALUE}).")
  int runs = 3;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Length of each measurement (default: ${DEFAULT-VALUE}).")
  int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Warm-up time for the JIT compilers (default: ${DEFAULT-VALUE}).")
  int warmUp;

  /** Takes a command's defaults. */
  TurnOptions(int seconds, int warmUp) {
    this.seconds = seconds;
    this.warmUp = warmUp;
  }

  void check(Reporting reporting, int minWarmUp) {
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--seconds", seconds, 1, 600);
    reporting.within("--warm-up", warmUp, minWarmUp, 600);
  }

  /** The plan for the report: these options, and the command's own. */
  Map<String, Object> with(Map<String, Object> own) {
    Map<String, Object> plan = new TreeMap<>(own);
    plan.putAll(Map.of("runs", runs, "seconds", seconds, "warmUp", warmUp));
    return plan;
  }
}
