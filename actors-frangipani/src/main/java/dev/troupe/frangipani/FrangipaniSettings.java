package dev.troupe.frangipani;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import dev.troupe.frangipani.lock.LockSettings;
import dev.troupe.frangipani.petal.PetalSettings;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;

/** The typed view of {@code troupe.frangipani}. */
public record FrangipaniSettings(
    PetalSettings petal, LockSettings lock, WorkstationSettings workstation) {
  private record Section(Config config, String path) {
    Duration time(String key) {
      return time(key, Duration.ofMillis(1));
    }

    Duration time(String key, Duration min) {
      Duration value = config.getDuration(path + key);
      require(
          key,
          value.compareTo(min) >= 0 && value.compareTo(Duration.ofDays(1)) <= 0,
          "from " + min.toMillis() + " ms to 1 day");
      return value;
    }

    int count(String key, int min, int max) {
      int value = config.getInt(path + key);
      require(
          key,
          min <= value && value <= max,
          max == Integer.MAX_VALUE ? "at least " + min : min + " to " + max);
      return value;
    }

    long bytes(String key, long min) {
      require(key, config.getBytes(path + key) >= min, "at least " + min + " bytes");
      return config.getBytes(path + key);
    }

    void require(String key, boolean holds, String wanted) {
      if (!holds) {
        ConfigValue value = config.getValue(path + key);
        throw new ConfigException.BadValue(
            value.origin(), path + key, "must be " + wanted + ", but is " + value.unwrapped());
      }
    }
  }

  /**
   * Of an application's whole configuration.
   *
   * @throws ConfigException with the key of a value that is missing or out of its bounds
   */
  public static FrangipaniSettings of(Config config) {
    Section lock = new Section(config, "troupe.frangipani.lock.");
    Section station = new Section(config, "troupe.frangipani.workstation.");
    String journal = config.getString("troupe.frangipani.journal-plugin");
    String snapshots = config.getString("troupe.frangipani.snapshot-plugin");
    return new FrangipaniSettings(
        petal(new Section(config, "troupe.frangipani.petal."), journal, snapshots),
        new LockSettings(
            lock.time("lease", lock.time("tick").multipliedBy(10)),
            lock.time("tick"),
            journal,
            snapshots),
        new WorkstationSettings(
            station.bytes("cache", 8 << 20),
            station.count("max-locks", 16, Integer.MAX_VALUE),
            station.time("write-behind"),
            station.time("time-limit"),
            station.count("max-calls", 1, Integer.MAX_VALUE),
            station.time("exit-grace"),
            station.time("close-behind"),
            config.getBoolean(station.path() + "sync-close"),
            config.getString(station.path() + "rescue-folder")));
  }

  private static PetalSettings petal(Section petal, String journal, String snapshots) {
    int copies = petal.count("copies", 2, 9);
    int partitions = petal.count("partitions", 1, 256);
    petal.require("partitions", Integer.bitCount(partitions) == 1, "a power of two");
    Duration heartbeat = petal.time("heartbeat");
    Duration scrubPeriod = petal.config().getDuration(petal.path() + "scrub-period");
    petal.require(
        "scrub-period",
        scrubPeriod.isZero()
            || (scrubPeriod.compareTo(heartbeat) >= 0 && scrubPeriod.toDays() <= 365),
        "0, or from one heartbeat to 365 days");
    return new PetalSettings(
        copies,
        petal.count("least-copies", 1, copies),
        partitions,
        heartbeat,
        petal.time("down-after", heartbeat.multipliedBy(3)),
        petal.time("replace-after"),
        new CheckedConfig(petal.config(), "troupe.frangipani.petal").keptFree("kept-free"),
        journal,
        snapshots,
        scrubPeriod);
  }
}
