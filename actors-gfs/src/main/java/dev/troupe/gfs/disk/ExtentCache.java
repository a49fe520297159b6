package dev.troupe.gfs.disk;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The checksums of the replicas that were used last. The others are read from their logs when they
 * are needed, so the heap does not grow with the bytes on the disk.
 */
final class ExtentCache {

  /** Enough for a thousand chunks of 64 MiB. */
  private static final long BYTES = 4L << 20;

  /** The entry of the map, the extent and the head of its array. */
  private static final int OVERHEAD = 96;

  private final Map<ReplicaFiles, Extent> extents = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;

  /** Null if it is not here. */
  synchronized Extent get(ReplicaFiles replica) {
    return extents.get(replica);
  }

  synchronized void put(ReplicaFiles replica, Extent extent) {
    bytes += size(extent) - size(extents.put(replica, extent));
    for (Iterator<Extent> oldest = extents.values().iterator(); bytes > BYTES; oldest.remove()) {
      bytes -= size(oldest.next());
    }
  }

  private static long size(Extent extent) {
    return extent == null ? 0 : OVERHEAD + (long) Integer.BYTES * extent.blocks();
  }
}
