package dev.troupe.mapreduce;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** How slow the shared file system is at the moment, and how often it fails. */
final class FileTrouble {

  private static final Duration USUAL = Duration.ofMillis(3);

  private Duration slowest = USUAL;
  private double failing;
  private long failures;

  /** Until {@link #heal}. */
  void begin(Duration slowestWay, double probability) {
    slowest = slowestWay;
    failing = probability;
  }

  void heal() {
    slowest = USUAL;
    failing = 0;
  }

  /** How long a request, or its answer, is under way. */
  Duration way(RandomGenerator random) {
    return Duration.ofNanos(random.nextLong(100_000, slowest.toNanos()));
  }

  /** Whether a request fails now. */
  boolean strikes(RandomGenerator random) {
    boolean fails = failing > 0 && random.nextDouble() < failing;
    failures += fails ? 1 : 0;
    return fails;
  }

  /** Requests that have failed. */
  long failures() {
    return failures;
  }
}
