package dev.troupe.tx.site;

import java.time.Duration;

/**
 * A smoothed round-trip time, as in TCP. On a busy cluster answers are late and not lost, so a
 * request is not repeated before twice this time: the repeats would make them later still.
 */
public final class RoundTripTime {
  private static final int WEIGHT = 16;

  private final long maxNanos;
  private long smoothedNanos;

  public RoundTripTime(Duration maxTimeout) {
    maxNanos = maxTimeout.toNanos();
  }

  public void add(long nanos) {
    smoothedNanos += (Math.min(nanos, maxNanos) - smoothedNanos) / WEIGHT;
  }

  public Duration timeout() {
    return Duration.ofNanos(Math.min(2 * smoothedNanos, maxNanos));
  }
}
