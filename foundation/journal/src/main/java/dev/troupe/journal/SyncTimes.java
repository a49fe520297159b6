package dev.troupe.journal;

import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/**
 * How long the writer has taken to make groups of requests durable, each with one sync.
 *
 * @param slow how many took longer than {@link #SLOW}
 */
public record SyncTimes(long count, Duration total, Duration longest, long slow) {
  /** A leader whose disk stalls for so long has clients that notice. */
  public static final Duration SLOW = Duration.ofSeconds(1);

  @InternalApi
  public static final SyncTimes NONE = new SyncTimes(0, Duration.ZERO, Duration.ZERO, 0);

  @InternalApi
  public SyncTimes plus(Duration one) {
    return new SyncTimes(
        count + 1,
        total.plus(one),
        one.compareTo(longest) > 0 ? one : longest,
        one.compareTo(SLOW) > 0 ? slow + 1 : slow);
  }
}
