package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.gfs.disk.JournalLimits;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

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
 * @param storage its disks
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
    Duration secondaryTimeout,
    @InternalApi Storage storage) {

  /** Programs get their settings from {@link #of}, so this list may grow. */
  @InternalApi
  public ChunkServerSettings {}

  /**
   * What concerns the disks.
   *
   * @param folders one on each disk, for a member of a cluster
   * @param diskTimeout when one of several disks is given up
   * @param directWrites whether large appends pass the page cache by
   * @param journalBytes how large a disk's journal may get; 0 for none
   * @param smallAppend appends up to so many bytes are synced in the journal alone
   * @param checkpointAfter how long changes stay in the journal while it has space
   * @param scrubBytesPerSecond how fast each disk is scrubbed; 0 for never
   * @param scrubInterval the least time from the start of one pass to that of the next
   * @param maxReplicas on all disks together
   */
  @InternalApi
  public record Storage(
      List<String> folders,
      Duration diskTimeout,
      boolean directWrites,
      long journalBytes,
      int smallAppend,
      Duration checkpointAfter,
      long scrubBytesPerSecond,
      Duration scrubInterval,
      int maxReplicas) {

    /** The heap that the replicas may take. */
    public long heapBytes() {
      return maxReplicas * HeapRules.REPLICA_BYTES;
    }

    private static Storage of(Config application) {
      CheckedConfig config = new CheckedConfig(application, "troupe.gfs.chunkserver");
      List<String> folders = application.getStringList("troupe.gfs.chunkserver.folders");
      if (folders.isEmpty()
          || folders.stream().anyMatch(String::isBlank)
          || Set.copyOf(folders).size() < folders.size()) {
        throw config.bad("folders", "must name one or more different folders, but is " + folders);
      }
      return new Storage(
          List.copyOf(folders),
          config.duration("disk-timeout"),
          application.getBoolean("troupe.gfs.chunkserver.direct-writes"),
          config.bytes("journal.size", 0, 1L << 30),
          (int) config.bytes("journal.small-append", 0, GfsLimits.PIECE),
          config.duration("journal.checkpoint-after"),
          config.bytes("scrub.bytes-per-second", 0, Long.MAX_VALUE),
          config.duration("scrub.interval"),
          config.text("max-replicas").equals("auto")
              ? HeapRules.filesFor(Runtime.getRuntime().maxMemory())
              : config.count("max-replicas", 1, HeapRules.MAX_FILES));
    }

    @InternalApi
    public JournalLimits journal() {
      return new JournalLimits(journalBytes, smallAppend, checkpointAfter);
    }
  }

  /** Space for some pieces under way; with less a single client would be refused. */
  private static final long MIN_MEMORY = 8L * GfsLimits.PIECE;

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
        config.bytes("chunkserver.memory", MIN_MEMORY, Long.MAX_VALUE),
        config.keptFree("chunkserver.kept-free"),
        config.count("chunkserver.open-files", 16, Integer.MAX_VALUE),
        config.duration("chunkserver.data-kept"),
        repeat,
        timeout,
        Storage.of(application));
  }
}
