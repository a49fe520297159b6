package dev.troupe.frangipani.petal;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The shape of the virtual disk. Extents of 16 blocks are hashed to stripes, the unit in which
 * replicas are compared. A range of stripes is a partition, the unit in which they are placed.
 */
@InternalApi
public final class Blocks {
  /** Most bytes of a block. A block that nobody has written has none. */
  public static final int SIZE = 64 << 10;

  /** The generation that stands for the disk as it is now, not for a snapshot. */
  public static final long LIVE = Long.MAX_VALUE;

  public static final int STRIPES = 4096;

  /** A message takes no further block once it has so many bytes, or so many blocks. */
  public static final int BATCH_BYTES = 512 << 10;

  public static final int BATCH_BLOCKS = 1024;

  private static final int EXTENT_BITS = 4;

  private Blocks() {}

  static int stripe(long block) {
    long hash = (block >>> EXTENT_BITS) * 0x9E3779B97F4A7C15L;
    return (int) (((hash ^ (hash >>> 32)) * 0x9E3779B97F4A7C15L) >>> 52);
  }

  /** The stripes that may have blocks from {@code from} on and before {@code end}. */
  public static IntStream stripes(long from, long end) {
    long first = from >>> EXTENT_BITS;
    long last = (end - 1) >>> EXTENT_BITS;
    return last - first >= STRIPES
        ? IntStream.range(0, STRIPES)
        : LongStream.rangeClosed(first, last)
            .mapToInt(extent -> stripe(extent << EXTENT_BITS))
            .distinct();
  }
}
