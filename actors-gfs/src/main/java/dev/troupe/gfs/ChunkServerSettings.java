package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;

/**
 * {@code troupe.gfs.chunkserver}, and what of {@code troupe.gfs} concerns a chunkserver, read once
 * and checked; {@code reference.conf} tells what each key means.
 *
 * @param sync whether bytes are on disk before they are acknowledged; else in the operating
 *     system's memory
 * @param heartbeat how often it shows the master that it lives
 * @param rack where the node is
 * @param memory bytes for all that is under way
 * @param keptFree bytes of the disk that chunks do not take
 * @param openFiles how many files are open at most
 * @param dataKept for how long pushed data waits, if need be, for the order to write it
 * @param repeatAfter when a primary repeats what a secondary has not answered
 * @param secondaryTimeout when it gives a secondary up
 */
public record ChunkServerSettings(
    boolean sync,
    Duration heartbeat,
    String rack,
    long memory,
    long keptFree,
    int openFiles,
    Duration dataKept,
    Duration repeatAfter,
    Duration secondaryTimeout) {

  /** Room for some pieces under way; with less a single client would be refused. */
  private static final long LEAST_MEMORY = 8L * GfsLimits.PIECE;

  /**
   * Reads {@code troupe.gfs} of an application's configuration.
   *
   * @throws ConfigException that names the key, if a value is missing or out of its bounds
   */
  public static ChunkServerSettings of(Config application) {
    CheckedConfig config = new CheckedConfig(application, "troupe.gfs");
    String sync = config.text("sync");
    if (!sync.equals("ack") && !sync.equals("flush")) {
      throw config.bad("sync", "must be ack or flush, but is " + sync);
    }
    Duration repeat = config.duration("chunkserver.repeat-after");
    Duration timeout = config.duration("chunkserver.secondary-timeout");
    if (repeat.multipliedBy(3).compareTo(timeout) > 0) {
      throw config.bad("chunkserver.secondary-timeout", "must be at least 3 times repeat-after");
    }
    return new ChunkServerSettings(
        sync.equals("ack"),
        config.duration("heartbeat"),
        config.text("chunkserver.rack"),
        config.bytes("chunkserver.memory", LEAST_MEMORY, Long.MAX_VALUE),
        config.bytes("chunkserver.kept-free", 0, Long.MAX_VALUE),
        config.count("chunkserver.open-files", 16, Integer.MAX_VALUE),
        config.duration("chunkserver.data-kept"),
        repeat,
        timeout);
  }

  /** The same with another bound on memory. */
  public ChunkServerSettings withMemory(long bytes) {
    return new ChunkServerSettings(
        sync,
        heartbeat,
        rack,
        Math.max(LEAST_MEMORY, bytes),
        keptFree,
        openFiles,
        dataKept,
        repeatAfter,
        secondaryTimeout);
  }
}
