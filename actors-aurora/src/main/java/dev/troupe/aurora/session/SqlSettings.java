package dev.troupe.aurora.session;

import com.typesafe.config.Config;
import dev.troupe.aurora.engine.Limits;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;
import java.util.Optional;

/** The section {@code troupe.aurora.sql}; {@code aurora-sql.conf} explains each key. */
public record SqlSettings(
    int readEngines,
    Limits read,
    Limits write,
    TimeLimit statementTimeout,
    Duration waitTimeout,
    Duration idleTransaction,
    Duration idleWriter,
    Duration idleCursor,
    TimeLimit maxTurn,
    Duration silentAfter,
    Duration unavailableAfter,
    Optional<Duration> replicaReadsAfter,
    long maxStatementBytes,
    int maxActiveSessions) {

  static final String SECTION = "troupe.aurora.sql";
  static final String DISPATCHER = SECTION + ".dispatcher";
  private static final long MIB = 1 << 20;

  /** A time that may grow with the size of the work. */
  public record TimeLimit(Duration least, long secondsPerMebibyte) {
    private static final TimeLimit AUTO = new TimeLimit(Duration.ofSeconds(30), 1);

    static TimeLimit of(CheckedConfig config, String key) {
      return config.text(key).equals("auto") ? AUTO : new TimeLimit(config.duration(key), 0);
    }

    Duration forBytes(long bytes) {
      return least.plusSeconds(secondsPerMebibyte * (bytes / MIB));
    }
  }

  /**
   * Reads the section from a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static SqlSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, SECTION);
    return new SqlSettings(
        config.count("read-engines", 2, 32),
        limits(config, "read-memory"),
        limits(config, "write-memory"),
        TimeLimit.of(config, "statement-timeout"),
        config.duration("wait-timeout"),
        config.duration("idle-transaction"),
        config.duration("idle-writer"),
        config.duration("idle-cursor"),
        TimeLimit.of(config, "max-turn"),
        config.duration("silent-after"),
        config.duration("unavailable-after"),
        Optional.of("replica-reads-after")
            .filter(key -> !config.text(key).equals("off"))
            .map(config::duration),
        config.bytes("max-statement-bytes", 1024, 16 * MIB),
        config.count("max-active-sessions", 1, 1_000_000));
  }

  private static Limits limits(CheckedConfig config, String key) {
    return new Limits(
        key,
        config.bytes(key, Limits.MIN_MEMORY, 2000 * MIB),
        config.bytes("max-result-bytes", 64 << 10, 20 * MIB));
  }

  /** The heap that a node's engines take when all have grown to their limits. */
  public long heapBytes() {
    return readEngines * read.memoryBytes() + write.memoryBytes();
  }

  /** A time with its setting, for an error. */
  static String named(Duration time, String key) {
    long millis = time.toMillis();
    String value = millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
    return value + " (" + SECTION + "." + key + ")";
  }
}
