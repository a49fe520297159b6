package dev.troupe.tx.site;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.time.Duration;

/** The keys of {@code troupe.tx} for feeds, timers and idempotency keys. */
public record IndexSettings(
    Duration keepKeys, Duration keepFeed, long maxFeedBytes, Duration pollInterval) {
  private static final Duration MAX_KEEP = Duration.ofDays(3_650);

  /** Throws a {@link ConfigException} that names the key of a bad value. */
  public static IndexSettings of(Config config) {
    return new IndexSettings(
        time(config, "keep-keys", Duration.ofSeconds(1)),
        time(config, "feed.keep", Duration.ZERO),
        config.getBytes("troupe.tx.feed.max-bytes"),
        time(config, "poll-interval", Duration.ofMillis(1)));
  }

  private static Duration time(Config config, String key, Duration min) {
    Duration time = config.getDuration("troupe.tx." + key);
    if (time.compareTo(min) < 0 || time.compareTo(MAX_KEEP) > 0) {
      throw new ConfigException.BadValue(
          "troupe.tx." + key, "must be " + min.toMillis() + " ms to ten years");
    }
    return time;
  }
}
