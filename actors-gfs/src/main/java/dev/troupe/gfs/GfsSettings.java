package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.net.CheckedConfig;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * {@code troupe.gfs}, read once and checked; {@code reference.conf} tells what each key means.
 *
 * @param chunkSize in bytes, of files that ask for no other
 * @param replication how many replicas each chunk has, of files that ask for no other number
 * @param lease how long a primary may order mutations without hearing from the master
 * @param heartbeat how often a chunkserver shows the master that it lives
 * @param serverLease how long a chunkserver serves reads without hearing from the master
 * @param balanceThreshold {@code master.balance-threshold}, in percent
 */
public record GfsSettings(
    long chunkSize,
    int replication,
    Duration lease,
    Duration heartbeat,
    Duration serverLease,
    Master master,
    @InternalApi Names names,
    int balanceThreshold,
    @InternalApi Packs packs) {

  /** Programs get their settings from {@link #of}, so this list may grow. */
  @InternalApi
  public GfsSettings {}

  /** The keys of {@code troupe.gfs.packs}. */
  @InternalApi
  public record Packs(int maxFileSize, int size, Duration closeAfter) {}

  /**
   * Further keys of {@code troupe.gfs.master}.
   *
   * @param filesFollowHeap whether {@code files} is {@code auto}
   */
  @InternalApi
  public record Names(
      Duration keepDeleted,
      int checkpointPiece,
      int snapshotStep,
      boolean filesFollowHeap,
      boolean deleteUnknownReplicas) {}

  /** {@code troupe.gfs.master}. */
  public record Master(
      int queuedRequests,
      int batchRequests,
      Duration tick,
      Duration startWait,
      Duration suspectAfter,
      Duration missingAfter,
      Duration orderTimeout,
      Duration requestTimeout,
      Duration garbageDelay,
      Duration draftTimeout,
      int copiesAtOnce,
      long copyBytesPerSecond,
      int snapshotEvents,
      int files) {

    /** The master's heap for a file with one chunk, with space for longer names. */
    @InternalApi public static final long FILE_BYTES = 150;

    /** What the metadata may take of the heap of the master's node. */
    public long heapBytes() {
      return files * FILE_BYTES + GivenAnswers.HEAP_BYTES;
    }
  }

  private static final String AUTO = "auto";
  private static final String FILES = "master.files";

  /** The smallest chunk: tests and small files are quick with it. */
  public static final long LEAST_CHUNK = 1 << 10;

  /** The largest chunk; what is lost, copied and placed in one piece should not be larger. */
  public static final long MOST_CHUNK = 1L << 30;

  /** More replicas than this are a mistake in typing. */
  public static final int MOST_REPLICAS = 16;

  /**
   * Reads {@code troupe.gfs} of an application's configuration.
   *
   * @throws ConfigException that names the key, if a value is missing or out of its bounds
   */
  public static GfsSettings of(Config application) {
    CheckedConfig config = new CheckedConfig(application, "troupe.gfs");
    Duration lease = config.duration("lease");
    Duration heartbeat = config.duration("heartbeat");
    if (heartbeat.multipliedBy(3).compareTo(lease) > 0) {
      throw config.bad("heartbeat", "must be at most a third of troupe.gfs.lease");
    }
    Duration serverLease = config.duration("server-lease");
    if (heartbeat.multipliedBy(2).compareTo(serverLease) > 0) {
      throw config.bad("server-lease", "must be at least twice troupe.gfs.heartbeat");
    }
    return new GfsSettings(
        config.bytes("chunk-size", LEAST_CHUNK, MOST_CHUNK),
        config.count("replication", 1, MOST_REPLICAS),
        lease,
        heartbeat,
        serverLease,
        master(config),
        names(config),
        config.count("master.balance-threshold", 0, 100),
        packs(config));
  }

  private static Packs packs(CheckedConfig config) {
    int file = (int) config.bytes("packs.max-file-size", 0, PackRange.MAX);
    return new Packs(
        file,
        (int) config.bytes("packs.size", Math.max(LEAST_CHUNK, 4L * file), 16 << 20),
        config.duration("packs.close-after"));
  }

  private static Names names(CheckedConfig config) {
    String keep = "master.keep-deleted";

    return new Names(
        config.config().getDuration("troupe.gfs." + keep).isZero()
            ? Duration.ZERO
            : config.duration(keep),
        (int) config.bytes("master.checkpoint-piece", 256, 16 << 20),
        config.count("master.snapshot-step", 1, 1_000_000),
        config.text(FILES).equals(AUTO),
        config.config().getBoolean("troupe.gfs.master.delete-unknown-replicas"));
  }

  private static Master master(CheckedConfig config) {
    Duration serverLease = config.duration("server-lease");
    for (String key : List.of("master.start-wait", "master.missing-after")) {
      if (config.duration(key).compareTo(serverLease) < 0) {
        throw config.bad(key, "must be at least troupe.gfs.server-lease");
      }
    }
    return new Master(
        config.count("master.queued-requests", 1, 1_000_000),
        config.count("master.batch-requests", 1, 1_000),
        config.timer("master.tick"),
        config.duration("master.start-wait"),
        config.duration("master.suspect-after"),
        config.duration("master.missing-after"),
        config.duration("master.order-timeout"),
        config.duration("master.request-timeout"),
        config.duration("master.garbage-delay"),
        config.duration("master.draft-timeout"),
        config.count("master.copies-at-once", 1, 1_000),
        config.bytes("master.copy-bytes-per-second", 1, Long.MAX_VALUE),
        config.count("master.snapshot-events", 1, Integer.MAX_VALUE),
        config.text(FILES).equals(AUTO)
            ? HeapRules.filesFor(Runtime.getRuntime().maxMemory())
            : config.count(FILES, 1, HeapRules.MAX_FILES));
  }
}
