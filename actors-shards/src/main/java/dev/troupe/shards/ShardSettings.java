package dev.troupe.shards;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.raft.RaftSettings;
import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.shards}; reference.conf explains each key. */
public record ShardSettings(
    Duration retryInterval,
    Duration checkInterval,
    Duration resolveAfter,
    Duration transferPause,
    int maxWaitingCalls,
    boolean spreadLeaders,
    RaftSettings raft) {

  private static final String SECTION = "troupe.shards.";

  private static final int SLOW_RETRIES = 5;

  /** What a message takes beside its rows. */
  private static final int ENVELOPE = 256;

  /** Throws a {@link ConfigException} that names the key of a bad value. */
  public static ShardSettings of(Config config) {
    int calls = config.getInt(SECTION + "max-waiting-calls");
    if (calls < 1) {
      throw new ConfigException.BadValue(SECTION + "max-waiting-calls", "must be at least 1");
    }
    return new ShardSettings(
        time(config, "retry-interval"),
        time(config, "check-interval"),
        time(config, "resolve-after"),
        time(config, "transfer-pause"),
        calls,
        config.getBoolean(SECTION + "spread-leaders"),
        RaftSettings.of(config));
  }

  private static Duration time(Config config, String key) {
    Duration time = config.getDuration(SECTION + key);
    if (time.toMillis() < 1 || time.compareTo(Duration.ofHours(1)) > 0) {
      throw new ConfigException.BadValue(SECTION + key, "must be 1 ms to an hour");
    }
    return time;
  }

  @InternalApi
  public Duration requestTimeout() {
    return raft.client().requestTimeout();
  }

  @InternalApi
  public Duration slowAfter() {
    return retryInterval.multipliedBy(SLOW_RETRIES);
  }

  @InternalApi
  public int spaceForRows() {
    // A row with a long key and a long value may take a byte more than is counted for it.
    return raft.maxCommandBytes() - ENVELOPE - raft.maxCommandBytes() / 256;
  }
}
