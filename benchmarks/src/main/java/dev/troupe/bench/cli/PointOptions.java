package dev.troupe.bench.cli;

import picocli.CommandLine.Option;

/** How often and how long the points of a table are measured. */
final class PointOptions {
  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "How long each point is measured in each run (default: ${DEFAULT-VALUE}).")
  int seconds;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "5",
      description = "Runs, each with servers started anew (default: ${DEFAULT-VALUE}).")
  int runs;
}
