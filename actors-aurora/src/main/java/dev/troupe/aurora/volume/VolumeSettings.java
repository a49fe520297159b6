package dev.troupe.aurora.volume;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.aurora.volume}; {@code reference.conf} explains each key. */
@InternalApi
public record VolumeSettings(
    String zone,
    boolean holdSegments,
    int groups,
    long rangeBytes,
    Duration writerTimeout,
    Duration replaceAfter,
    Duration callTimeout,
    long maxTransactionBytes,
    long batchBytes,
    long cacheBytes,
    long maxRedoBytes,
    long mergeBytes,
    Duration mergeEvery,
    Duration scrubEvery,
    long storeCacheBytes,
    long writeBufferBytes,
    long keptFree,
    String journalPlugin) {

  public static final String DISPATCHER = "troupe.aurora.volume.dispatcher";
  private static final long MIB = 1 << 20;
  private static final Duration LONGEST_TICK = Duration.ofMillis(100);

  /**
   * Reads the section from a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static VolumeSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, "troupe.aurora.volume");
    Duration writerTimeout = config.duration("writer-timeout");
    if (writerTimeout.toMillis() < 200) {
      throw config.bad("writer-timeout", "must be at least 200 ms");
    }

    return new VolumeSettings(
        config.text("zone"),
        whole.getBoolean("troupe.aurora.volume.hold-segments"),
        config.count("groups", 1, 64),
        config.bytes("range-bytes", Volume.PAGE_BYTES, Long.MAX_VALUE),
        writerTimeout,
        config.duration("replace-after"),
        config.duration("call-timeout"),
        config.bytes("max-transaction-bytes", 8192, 512 * MIB),
        config.bytes("batch-bytes", 256, MIB),
        config.bytes("cache-bytes", 8192, Long.MAX_VALUE),
        config.bytes("max-redo-bytes", 8192, Long.MAX_VALUE),
        config.bytes("merge-bytes", 1, Long.MAX_VALUE),
        config.duration("merge-every"),
        config.duration("scrub-every"),
        config.bytes("store-cache-bytes", MIB, Long.MAX_VALUE),
        config.bytes("write-buffer-bytes", 4096, 1024 * MIB),
        config.keptFree("kept-free"),
        config.text("journal-plugin"));
  }

  /** About what the volume may take of the heap under the heaviest load. */
  public long heapBytes() {
    return cacheBytes + maxRedoBytes + maxTransactionBytes + undurableBytes();
  }

  /** What a group may have on its way to a quorum. */
  public long windowBytes() {
    return 4 * batchBytes;
  }

  /** No transaction begins while more redo than this is not durable. */
  public long undurableBytes() {
    return 4 * windowBytes();
  }

  /**
   * Silence is counted in ticks, not by the clock, so that a node does not hold its own pause
   * against the others.
   */
  public Duration tick() {
    Duration part = writerTimeout.dividedBy(10);
    return part.compareTo(LONGEST_TICK) < 0 ? part : LONGEST_TICK;
  }

  /** For how long a writer trusts the segments' answers. They keep their word a quarter longer. */
  public Duration lease() {
    return writerTimeout.multipliedBy(3).dividedBy(4);
  }

  public long ticks(Duration time) {
    return Math.max(1, time.toNanos() / tick().toNanos());
  }

  public long timeoutTicks() {
    return ticks(writerTimeout);
  }
}
