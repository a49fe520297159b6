package dev.troupe.gfs;

import dev.troupe.gfs.master.metadata.GivenAnswers;
import org.apache.pekko.annotation.InternalApi;

/** Derives the default limits of GFS from a node's heap. */
@InternalApi
public final class HeapRules {
  static final int MAX_FILES = 100_000_000;

  private static final int MIN_FILES = 50_000;

  /** The heap of one replica, with the listing of its files at a start. */
  static final long REPLICA_BYTES = 541;

  private static final long SMALL_HEAP = 512L << 20;

  private HeapRules() {}

  /**
   * The limit of the master's files, and of the chunkserver's replicas, since each of three voters
   * has both. Together they get a tenth of a small heap, in which a node's other services need the
   * rest, and a quarter of all beyond that.
   */
  public static int filesFor(long heap) {
    long share = Math.min(heap, SMALL_HEAP) / 10 + Math.max(0, heap - SMALL_HEAP) / 4;
    long files =
        (share - GivenAnswers.HEAP_BYTES) / (GfsSettings.Master.FILE_BYTES + REPLICA_BYTES);
    return (int) Math.max(MIN_FILES, Math.min(MAX_FILES, files));
  }

  /** Packed files have no chunks, so further names may take the heap of the absent replicas. */
  public static int namesBeside(int files, int chunks) {
    long absent = Math.max(0, files - chunks);
    return (int)
        Math.min(MAX_FILES, files + absent * REPLICA_BYTES / GfsSettings.Master.FILE_BYTES);
  }

  /** The chunks for which so many names leave space; the reverse of {@link #namesBeside}. */
  public static int chunksBeside(int files, int names) {
    long bytes = Math.max(0L, names - files) * GfsSettings.Master.FILE_BYTES;
    return (int) Math.max(0, files - (bytes + REPLICA_BYTES - 1) / REPLICA_BYTES);
  }
}
