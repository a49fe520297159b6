package dev.troupe.zookeeper;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import dev.troupe.net.CheckedConfig;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/** The typed view of {@code troupe.zookeeper}; {@code reference.conf} explains each key. */
@InternalApi
public record ZooKeeperSettings(
    boolean linearizableReads,
    Duration minSessionTimeout,
    Duration maxSessionTimeout,
    int maxSessions,
    int maxConnections,
    long maxTreeBytes,
    long maxWatchBytes,
    int maxRequestBytes,
    int maxReplyBytes,
    long maxBufferBytes,
    Duration stallTimeout,
    Duration containerEmptyFor,
    Duration containerUnusedFor,
    boolean authRequired,
    List<Id> users,
    List<Id> superUsers,
    SaslUsers saslUsers,
    AllowedNetworks allowedNetworks) {

  /** The most that {@code max-request-bytes} may be. */
  public static final int LONGEST_REQUEST_BYTES = 16 << 20;

  /** A request of this length fits into one entry of the log. */
  static final int ENTRY_BYTES = 1 << 20;

  /** So often a member may hold a long write: as a request, as pieces, and joined again. */
  private static final int COPIES_OF_A_WRITE = 6;

  private static final String PATH = "troupe.zookeeper.";
  private static final long MIB = 1 << 20;
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration YEAR = Duration.ofDays(365);

  /**
   * Of an application's whole configuration.
   *
   * @throws ConfigException with the key of a value that is missing or out of its bounds
   */
  public static ZooKeeperSettings of(Config config) {
    String reads = config.getString(PATH + "reads");
    require(config, "reads", reads.matches("(?i)local|linearizable"), "local or linearizable");
    Duration min = time(config, "min-session-timeout", Duration.ofSeconds(1), HOUR);
    return new ZooKeeperSettings(
        reads.equalsIgnoreCase("linearizable"),
        min,
        time(config, "max-session-timeout", min, HOUR),
        count(config, "max-sessions"),
        count(config, "max-connections"),
        bytes(config, "max-tree-bytes", MIB, Long.MAX_VALUE),
        bytes(config, "max-watch-bytes", MIB, Long.MAX_VALUE),
        (int) bytes(config, "max-request-bytes", 1024, LONGEST_REQUEST_BYTES),
        (int) bytes(config, "max-reply-bytes", 1024, 256 * MIB),
        bytes(config, "max-buffer-bytes", 4 * MIB, Long.MAX_VALUE),
        time(config, "stall-timeout", Duration.ofMillis(100), HOUR),
        time(config, "containers.empty-for", Duration.ofMillis(1), YEAR),
        time(config, "containers.unused-for", Duration.ZERO, YEAR),
        config.getBoolean(PATH + "auth.required"),
        users(config, "auth.users"),
        users(config, "auth.super-users"),
        saslUsers(config),
        new AllowedNetworks(
            new CheckedConfig(config, "troupe.zookeeper").networks("allowed-networks")));
  }

  /** The heap to set aside for the tree, the watches and the requests under way. */
  public long heapBytes() {
    long longWrite = hasLongWrites() ? (long) COPIES_OF_A_WRITE * maxRequestBytes : 0;
    return maxTreeBytes + maxWatchBytes + maxBufferBytes + longWrite;
  }

  /** Whether a write may be too long for one entry of the log. */
  public boolean hasLongWrites() {
    return maxRequestBytes > ENTRY_BYTES;
  }

  /** Whether strangers are kept out, as a port beyond loopback demands. */
  public boolean restrictsClients() {
    return authRequired || !allowedNetworks.networks().isEmpty();
  }

  public ZooKeeperEvent.Limits limits() {
    return new ZooKeeperEvent.Limits(
        maxTreeBytes, containerEmptyFor.toMillis(), containerUnusedFor.toMillis());
  }

  /** The timeout that a client gets for its request. */
  public int sessionTimeout(int wishedMillis) {
    return (int)
        Math.max(
            minSessionTimeout.toMillis(), Math.min(maxSessionTimeout.toMillis(), wishedMillis));
  }

  private static List<Id> users(Config config, String key) {
    List<String> users = config.getStringList(PATH + key);
    if (!users.stream().allMatch(user -> user.matches("[^:]+:[A-Za-z0-9+/]{27}="))) {
      // Without the value, which may be a password.
      throw new ConfigException.BadValue(
          config.getValue(PATH + key).origin(),
          PATH + key,
          "each must be name:digest, with the Base64 of the SHA-1 of name:password");
    }
    return users.stream().map(user -> new Id(Id.DIGEST, user)).toList();
  }

  private static SaslUsers saslUsers(Config config) {
    String key = PATH + "auth.sasl.jaas-file";
    String file = config.getString(key);
    Map<String, String> passwords;
    try {
      passwords = file.isEmpty() ? Map.of() : SaslUsers.read(Path.of(file));
    } catch (IOException e) {
      throw new ConfigException.BadValue(config.getValue(key).origin(), key, e.getMessage(), e);
    }
    Set<String> supers = Set.copyOf(config.getStringList(PATH + "auth.sasl.super-users"));
    require(
        config, "auth.sasl.super-users", passwords.keySet().containsAll(supers), "users of " + key);
    return new SaslUsers(passwords, supers);
  }

  private static Duration time(Config config, String key, Duration min, Duration max) {
    Duration value = config.getDuration(PATH + key);
    boolean inRange = value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    require(config, key, inRange, "from " + min.toMillis() + " ms to " + max.toHours() + " h");
    return value;
  }

  private static int count(Config config, String key) {
    require(config, key, config.getInt(PATH + key) >= 1, "at least 1");
    return config.getInt(PATH + key);
  }

  private static long bytes(Config config, String key, long min, long max) {
    long value = config.getBytes(PATH + key);
    String range = max == Long.MAX_VALUE ? "at least " + min : min + " to " + max;
    require(config, key, min <= value && value <= max, range + " bytes");
    return value;
  }

  private static void require(Config config, String key, boolean holds, String wanted) {
    if (!holds) {
      ConfigValue value = config.getValue(PATH + key);
      throw new ConfigException.BadValue(
          value.origin(), PATH + key, "must be " + wanted + ", but is " + value.unwrapped());
    }
  }
}
