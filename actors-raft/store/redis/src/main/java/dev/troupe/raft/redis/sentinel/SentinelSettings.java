package dev.troupe.raft.redis.sentinel;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.Optional;

/** The section {@code troupe.redis.sentinel}; {@code troupe-redis.conf} explains each key. */
public record SentinelSettings(String masterName, Optional<String> announceHost) {
  public static SentinelSettings of(Config root) {
    return new SentinelSettings(
        word(root, "master-name", "[\\w.-]+", "must be letters, digits, '.', '-' and '_'"),
        Optional.of(
                word(
                    root,
                    "announce-host",
                    "[\\w.-]*|(\\p{XDigit}*:){2,}[\\p{XDigit}.]*",
                    "must be a host's name or address, without a port"))
            .filter(host -> !host.isEmpty()));
  }

  private static String word(Config root, String key, String pattern, String demand) {
    String path = "troupe.redis.sentinel." + key;
    if (!root.getString(path).matches(pattern)) {
      throw new ConfigException.BadValue(root.getValue(path).origin(), path, demand);
    }
    return root.getString(path);
  }
}
