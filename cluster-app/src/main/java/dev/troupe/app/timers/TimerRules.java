package dev.troupe.app.timers;

import java.time.Duration;

/** Decides when timers are due. Times are nanoseconds of the {@link TimerQueue}. */
record TimerRules(long tick) {

  /** Longer periods cause few wake-ups anyway. */
  private static final long LONGEST_ALIGNED = Duration.ofSeconds(2).toNanos();

  /** Keeps the sums from overflowing. */
  static final long LONGEST_DELAY = Long.MAX_VALUE / 4;

  /** A period is shortened by at most one in so many parts. */
  private static final int PARTS = 5;

  /** As with Pekko's scheduler, the delay is rounded up to whole ticks, and ends at a tick. */
  long once(long now, long delay) {
    return roundUp(now) + roundUp(Math.min(delay, LONGEST_DELAY));
  }

  /**
   * Moves a repeating timer towards the multiples of its period, where it shares its wake-ups with
   * others. It gains less than one period in all, and never makes up for a pause.
   */
  long again(long now, long period) {
    if (period < PARTS * tick || period > LONGEST_ALIGNED) {
      return once(now, period);
    }
    return roundUp(now + period - Math.min(now % period, period / PARTS));
  }

  /** A timer with a fixed rate makes up for a pause, with one run at each tick. */
  long atRate(long now, long planned) {
    return roundUp(Math.max(now + 1, planned));
  }

  private long roundUp(long nanos) {
    return (nanos + tick - 1) / tick * tick;
  }
}
