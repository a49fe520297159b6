package dev.troupe.journal.budget;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import java.util.Map;
import java.util.TreeMap;

/** The section {@code troupe.disk}, and the journal's sizes. */
record BudgetSettings(
    long keptFree, long journalMinFree, long segmentBytes, Map<String, Long> caps) {
  static final String KEPT_FREE = "troupe.disk.kept-free";
  static final String CAPS = "troupe.disk.max-bytes";

  /** Beyond any disk, and small enough for sums. */
  static final long UNLIMITED = 1L << 60;

  static BudgetSettings of(Config config) {
    Map<String, Long> caps = new TreeMap<>();
    for (String system : config.getObject(CAPS).keySet()) {
      String key = CAPS + "." + ConfigUtil.joinPath(system);
      if (!config.getString(key).equals("unlimited")) {
        caps.put(system, bytes(config, key));
      }
    }
    return new BudgetSettings(
        bytes(config, KEPT_FREE),
        bytes(config, "troupe.journal.min-free-bytes"),
        bytes(config, "troupe.journal.segment-bytes"),
        caps);
  }

  private static long bytes(Config config, String key) {
    try {
      return Math.min(config.getMemorySize(key).toBytes(), UNLIMITED);
    } catch (IllegalArgumentException e) {
      throw new ConfigException.BadValue(config.getValue(key).origin(), key, "is out of range", e);
    }
  }

  long cap(String system) {
    return caps.getOrDefault(system, UNLIMITED);
  }
}
