package dev.troupe.testing;

import java.time.Duration;

/** The factor by which a slow machine stretches the tests' time limits: TROUPE_TIME_FACTOR. */
public final class TimeFactor {
  private static final double FACTOR = parse(System.getenv("TROUPE_TIME_FACTOR"));

  private TimeFactor() {}

  /** A limit for something that must happen. A time that a test judges is never stretched. */
  public static Duration dilated(Duration limit) {
    return Duration.ofMillis(Math.round(limit.toMillis() * FACTOR));
  }

  static double parse(String text) {
    if (text == null) {
      return 1;
    }
    if (!text.matches("[1-9]\\d{0,2}(\\.\\d+)?")) {
      throw new IllegalArgumentException("TROUPE_TIME_FACTOR must be 1 to 999, not '" + text + "'");
    }
    return Double.parseDouble(text);
  }
}
