package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;

/**
 * {@code troupe.gfs.client}, read once and checked; {@code reference.conf} says what each key
 * means.
 *
 * @param packedBytes {@code troupe.gfs.packs.max-file-size}
 */
public record ClientSettings(
    Duration timeLimit,
    Duration masterWait,
    Duration serverWait,
    Duration pause,
    int readAhead,
    int writeWindow,
    int cachedPlaces,
    Duration renewDraft,
    long appendQueueBytes,
    Duration appendIdle,
    boolean localReads,
    int packedBytes) {

  /**
   * Reads an application's configuration.
   *
   * @throws ConfigException that names the key, if a value is missing or out of its bounds
   */
  public static ClientSettings of(Config application) {
    CheckedConfig config = new CheckedConfig(application, "troupe.gfs");
    return new ClientSettings(
        config.timer("client.time-limit"),
        config.timer("client.master-wait"),
        config.timer("client.server-wait"),
        config.timer("client.pause"),
        config.count("client.read-ahead", 1, 256),
        config.count("client.write-window", 1, 256),
        config.count("client.cached-places", 64, 1 << 20),
        config.timer("client.renew-draft"),
        config.bytes("client.append-queue-bytes", GfsLimits.PIECE, Long.MAX_VALUE),
        config.timer("client.append-idle"),
        application.getBoolean("troupe.gfs.client.local-reads"),
        (int) config.bytes("packs.max-file-size", 0, PackRange.MAX));
  }
}
