package dev.troupe.replicated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.raft.RaftSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The section {@code troupe.replicated}; {@code reference.conf} explains each key.
 *
 * @param self this node's member; empty if it has none
 */
public record ReplicatedSettings(
    String group,
    Optional<String> self,
    SortedMap<String, String> members,
    boolean joins,
    Duration operationTimeout,
    Duration memberTimeout,
    Duration checkInterval,
    int partBytes,
    int maxWriteBytes,
    int maxWaiting,
    double maxClockDrift) {
  private static final String PATH = "troupe.replicated.";

  /** What a command takes beside its part. */
  private static final int ENVELOPE = 1024;

  /**
   * Reads and checks the settings.
   *
   * @throws ConfigException that names the key
   */
  public static ReplicatedSettings of(ActorSystem<?> system) {
    Config config = system.settings().config();
    requireLocal(config, "journal-plugin", RaftJournal.class);
    requireLocal(config, "snapshot-plugin", RaftSnapshotStore.class);
    SortedMap<String, String> members = new TreeMap<>();
    config
        .getObject(PATH + "members")
        .unwrapped()
        .forEach((name, address) -> members.put(name, address(system, String.valueOf(address))));
    RaftSettings raft = RaftSettings.of(config);
    return new ReplicatedSettings(
        config.getString(PATH + "group"),
        self(system, members),
        members,
        config.getBoolean(PATH + "joins"),
        duration(config, "operation-timeout"),
        duration(config, "member-timeout"),
        duration(config, "check-interval"),
        within(
            "part-bytes",
            Math.min(config.getBytes(PATH + "part-bytes"), raft.maxCommandBytes() - ENVELOPE),
            64,
            raft.maxCommandBytes() - ENVELOPE),
        within("max-write-bytes", config.getBytes(PATH + "max-write-bytes"), 1 << 10, 48 << 20),
        within("max-waiting", config.getLong(PATH + "max-waiting"), 1, Integer.MAX_VALUE),
        raft.reads().maxClockDrift());
  }

  /** The same for a program that finds the members by itself. */
  public ReplicatedSettings withMembers(
      Optional<String> own, Map<String, String> all, boolean joining) {
    return new ReplicatedSettings(
        group,
        own,
        new TreeMap<>(all),
        joining,
        operationTimeout,
        memberTimeout,
        checkInterval,
        partBytes,
        maxWriteBytes,
        maxWaiting,
        maxClockDrift);
  }

  /** An empty name would be the default plugin, whichever that is. */
  private static void requireLocal(Config config, String key, Class<?> replicated) {
    String plugin = config.getString("troupe.raft." + key);
    if (plugin.isEmpty() || config.getString(plugin + ".class").equals(replicated.getName())) {
      throw new ConfigException.BadValue(
          "troupe.raft." + key,
          "must name a local plugin: the group cannot keep its log in itself");
    }
  }

  private static String address(ActorSystem<?> system, String given) {
    String whole =
        given.contains("://") ? given.strip() : "pekko://" + system.name() + "@" + given.strip();
    if (AddressFromURIString.unapply(whole).isEmpty()) {
      throw new ConfigException.BadValue(
          PATH + "members", "'" + given + "' is neither HOST:PORT nor pekko://SYSTEM@HOST:PORT");
    }
    return whole;
  }

  private static Optional<String> self(ActorSystem<?> system, SortedMap<String, String> members) {
    if (new HashSet<>(members.values()).size() < members.size()) {
      throw new ConfigException.BadValue(PATH + "members", "two members have the same address");
    }
    return members.keySet().stream()
        .filter(name -> members.get(name).equals(system.address().toString()))
        .findFirst();
  }

  private static Duration duration(Config config, String key) {
    long millis = config.getDuration(PATH + key).toMillis();
    return Duration.ofMillis(within(key, millis, 10, Duration.ofDays(1).toMillis()));
  }

  private static int within(String key, long value, long min, long max) {
    if (value < min || value > max) {
      throw new ConfigException.BadValue(
          PATH + key, value + " is not within " + min + " to " + max);
    }
    return (int) value;
  }
}
