package dev.troupe.bench.cli;

import dev.troupe.bench.drawn.Draw;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** The options that choose drawn works. */
final class DrawnOptions {
  private static final int MAX_WORKS = 10_000;

  @Option(
      names = "--drawn",
      paramLabel = "SEED",
      required = true,
      description = "Draw the tables and works from this seed, in place of --works.")
  private long seed;

  @Option(
      names = "--count",
      paramLabel = "N",
      defaultValue = "40",
      description = "How many works are drawn (default: ${DEFAULT-VALUE}).")
  private int count;

  @Option(
      names = "--only",
      paramLabel = "N",
      split = ",",
      description = "Only the drawn works with these numbers.")
  private List<Integer> only;

  @Option(
      names = "--scale",
      paramLabel = "FACTOR",
      defaultValue = "1",
      description = "Multiplies the rows of the large drawn tables (default: ${DEFAULT-VALUE}).")
  private double scale;

  Draw draw() {
    return new Draw(seed, scale);
  }

  List<Integer> works() {
    return only != null ? only : IntStream.rangeClosed(1, count).boxed().toList();
  }

  void check(Reporting reporting) {
    reporting.within("--count", count, 1, MAX_WORKS);
    works().forEach(number -> reporting.within("--only", number, 1, MAX_WORKS));
  }

  /** The command that repeats one work. */
  String repeat(int work) {
    return "./troupe bench mapreduce --drawn " + seed + " --scale " + scale + " --only " + work;
  }
}
