package dev.troupe.app.options;

import dev.troupe.app.CommandFailure;
import org.apache.pekko.annotation.InternalApi;

/** The bounds of {@code --timeout}. */
@InternalApi
public final class TimeLimit {

  private static final int MOST = 3600;

  private TimeLimit() {}

  /** Wrong usage if it is less than so many seconds, or more than an hour. */
  public static void check(int seconds, int least) {
    if (seconds < least || seconds > MOST) {
      throw CommandFailure.usage(
          "--timeout must be %s to %s, not %s".formatted(least, MOST, seconds));
    }
  }
}
