package dev.troupe.craq;

import com.typesafe.config.Config;
import dev.troupe.craq.store.Rows;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.craq}; {@code reference.conf} explains each key. */
@InternalApi
public record CraqSettings(
    int chains,
    int copies,
    boolean holdChains,
    boolean tailReads,
    Duration lease,
    Duration maxStall,
    Duration replaceAfter,
    int copiesAtOnce,
    Duration callTimeout,
    Duration repeatAfter,
    Duration sweepEvery,
    long batchBytes,
    long maxWaitingBytes,
    long maxPendingBytes,
    long cacheBytes,
    long writeBufferBytes,
    long keptFree,
    long evictAtBytes,
    String journalPlugin) {

  public static final String DISPATCHER = "troupe.craq.dispatcher";
  private static final long MIB = 1 << 20;
  private static final int TICKS_PER_LEASE = 12;
  private static final Duration LONGEST_TICK = Duration.ofMillis(100);

  /**
   * Reads the section from a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static CraqSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, "troupe.craq");
    String reads = config.text("reads");
    if (!reads.equals("any") && !reads.equals("tail")) {
      throw config.bad("reads", "must be any or tail");
    }
    Duration lease = config.timer("lease");
    if (lease.toMillis() < 120) {
      throw config.bad("lease", "must be at least 120 ms");
    }
    Duration maxStall = config.duration("max-stall");
    if (maxStall.compareTo(LONGEST_TICK.multipliedBy(3)) < 0) { // each member would seem stuck
      throw config.bad("max-stall", "must be at least 300 ms");
    }
    return new CraqSettings(
        config.count("chains", 1, Rows.MAX_CHAINS),
        config.count("copies", 1, 9),
        whole.getBoolean("troupe.craq.hold-chains"),
        reads.equals("tail"),
        lease,
        maxStall,
        config.duration("replace-after"),
        config.count("copies-at-once", 1, 64),
        config.duration("call-timeout"),
        config.duration("repeat-after"),
        config.duration("sweep-every"),
        config.bytes("batch-bytes", 256, MIB / 2),
        config.bytes("max-waiting-bytes", 2 * MIB, Long.MAX_VALUE),
        config.bytes("max-pending-bytes", 2 * MIB, 48 * MIB),
        config.bytes("cache-bytes", MIB, Long.MAX_VALUE),
        config.bytes("write-buffer-bytes", 4096, 1024 * MIB),
        config.keptFree("kept-free"),
        whole.getBoolean("troupe.craq.evict") ? cap(whole, config) : 0,
        config.text("journal-plugin"));
  }

  private static long cap(Config whole, CheckedConfig config) {
    CheckedConfig caps = new CheckedConfig(whole, "troupe.disk.max-bytes");
    if (caps.text("craq").equals("unlimited")) {
      throw config.bad("evict", "needs a cap: set troupe.disk.max-bytes.craq");
    }
    return caps.bytes("craq", 1, Long.MAX_VALUE);
  }

  /** Whether heads delete old items at the cap. */
  public boolean evicts() {
    return evictAtBytes > 0;
  }

  /** Every second tick is a heartbeat. */
  public Duration tick() {
    Duration part = lease.dividedBy(TICKS_PER_LEASE);
    return part.compareTo(LONGEST_TICK) < 0 ? part : LONGEST_TICK;
  }
}
