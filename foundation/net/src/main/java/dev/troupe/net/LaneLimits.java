package dev.troupe.net;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.peer.AllowedAccounts;
import java.time.Duration;

/**
 * {@code troupe.net}; {@code reference.conf} explains each.
 *
 * @param maxMessageBytes of one message
 * @param maxWaitingBytes that wait to be sent to one process
 * @param maxConnections of all kinds
 * @param connectWithin a connection and its first words
 * @param silentAfter so long without a heartbeat
 * @param threads that read and write
 * @param allowedNetworks whose machines may connect
 * @param accounts of this machine that may be at the other end without TLS
 */
record LaneLimits(
    int maxMessageBytes,
    int maxWaitingBytes,
    int maxConnections,
    Duration connectWithin,
    Duration silentAfter,
    int threads,
    IpNetworks allowedNetworks,
    AllowedAccounts accounts) {

  static final String PATH = "troupe.net";

  /**
   * Reads the settings.
   *
   * @throws ConfigException that names the key
   */
  static LaneLimits of(Config config) {
    Config own = config.getConfig(PATH);
    LaneLimits limits =
        new LaneLimits(
            (int) within(own, "max-message-bytes", own.getBytes("max-message-bytes"), 4096, GIB),
            (int) within(own, "max-waiting-bytes", own.getBytes("max-waiting-bytes"), 4096, GIB),
            (int) within(own, "max-connections", own.getInt("max-connections"), 1, 65536),
            time(own, "connect-within"),
            time(own, "silent-after"),
            (int) within(own, "threads", own.getInt("threads"), 1, 64),
            IpNetworks.parse(own.getStringList("allowed-networks"))
                .orElseThrow(() -> bad("allowed-networks", "must be " + IpNetworks.FORMS)),
            AllowedAccounts.of(config));
    if (limits.maxWaitingBytes < limits.maxMessageBytes) {
      throw bad("max-waiting-bytes", "less than max-message-bytes: no such message would be sent");
    }
    return limits;
  }

  private static final long GIB = 1 << 30;

  private static Duration time(Config own, String key) {
    return Duration.ofMillis(within(own, key, own.getDuration(key).toMillis(), 10, 3_600_000));
  }

  private static long within(Config own, String key, long value, long min, long max) {
    if (value < min || value > max) {
      throw bad(key, own.getValue(key).unwrapped() + " is not within " + min + " and " + max);
    }
    return value;
  }

  private static ConfigException bad(String key, String why) {
    return new ConfigException.BadValue(PATH + "." + key, why);
  }
}
