package dev.troupe.craq;

import java.time.Duration;
import java.time.Instant;
import org.apache.pekko.annotation.InternalApi;

/**
 * When an item ends, by the clock of its chain's head.
 *
 * @param millis from the write if {@code relative}; else since 1970, with 0 for never
 */
public record Expiry(long millis, boolean relative) {
  /** The item stays until it is deleted. */
  public static final Expiry NEVER = new Expiry(0, false);

  /** The item ends at once. */
  public static final Expiry NOW = new Expiry(1, false);

  /** So long after the write; zero or less means at once. */
  public static Expiry after(Duration time) {
    return time.toMillis() <= 0 ? NOW : new Expiry(time.toMillis(), true);
  }

  /** At this time of day. */
  public static Expiry at(Instant time) {
    return new Expiry(Math.max(1, time.toEpochMilli()), false);
  }

  @InternalApi
  public long atMillis(long nowMillis) {
    return relative ? nowMillis + Math.min(millis, Long.MAX_VALUE - nowMillis) : millis;
  }
}
