package dev.troupe.tx;

import java.time.Duration;

/**
 * A smoothed round-trip time, as in TCP. On a busy cluster answers are late and not lost, so a
 * request is not repeated before twice this time: the repeats would make them later still.
 */
final class RoundTripTime {
  private static final int WEIGHT = 16;

  private final long maxNanos;
  private long smoothedNanos;

  RoundTripTime(Duration maxTimeout) {
    maxNanos = maxTimeout.toNanos();
  }

  void add(long nanos) {
    smoothedNanos += (Math.min(nanos, maxNanos) - smoothedNanos) / WEIGHT;
  }

  Duration timeout() {
    return Duration.ofNanos(Math.min(2 * smoothedNanos, maxNanos));
  }
}
