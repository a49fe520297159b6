package dev.troupe.app.options;

import dev.troupe.app.CommandFailure;
import java.time.Duration;

/** The bounds of {@code --timeout}. */
public final class TimeLimit {

  private static final int MOST = 3600;

  private TimeLimit() {}

  /** Wrong usage if it is less than so many seconds, or more than an hour. */
  public static Duration of(int seconds, int least) {
    if (seconds < least || seconds > MOST) {
      throw CommandFailure.usage(
          "--timeout must be %s to %s, not %s".formatted(least, MOST, seconds));
    }
    return Duration.ofSeconds(seconds);
  }
}
