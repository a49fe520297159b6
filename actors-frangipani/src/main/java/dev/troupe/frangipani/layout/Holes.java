package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.petal.Blocks;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;

/**
 * The runs of a file's blocks that are known to be empty. It never changes. Reads do not depend on
 * it, so forgetting a hole is safe: the hole then counts as data.
 */
public final class Holes {
  public static final Holes NONE = new Holes(new int[0]);

  /** Beyond so many the shortest is forgotten, so that the inode stays one block. */
  public static final int MAX = 4096;

  /** The first block of each hole and the one after its last, ascending. */
  private final int[] bounds;

  private Holes(int[] bounds) {
    this.bounds = bounds;
  }

  /** The index of the first block that begins at this offset or later. */
  public static int blockFrom(long offset) {
    return (int) ((offset + Blocks.SIZE - 1) / Blocks.SIZE);
  }

  public static int blockAt(long offset) {
    return (int) (offset / Blocks.SIZE);
  }

  public boolean isEmpty() {
    return bounds.length == 0;
  }

  public boolean contains(long offset) {
    return boundsUpTo(blockAt(offset)) % 2 == 1;
  }

  /** Where the hole or the data at this offset end; {@link Long#MAX_VALUE} after the last hole. */
  public long endOfRun(long offset) {
    int next = boundsUpTo(blockAt(offset));
    return next == bounds.length ? Long.MAX_VALUE : (long) bounds[next] * Blocks.SIZE;
  }

  /** Counts the bytes in holes before this offset. */
  public long bytesBefore(long offset) {
    long bytes = 0;
    for (int i = 0; i < bounds.length; i += 2) {
      long end = Math.min(offset, (long) bounds[i + 1] * Blocks.SIZE);
      bytes += Math.max(0, end - (long) bounds[i] * Blocks.SIZE);
    }
    return bytes;
  }

  public Holes with(int from, int to) {
    return set(from, to, 1);
  }

  public Holes without(int from, int to) {
    return isEmpty() ? this : set(from, to, 0);
  }

  /** A block is in a hole if the number of bounds up to it is odd. */
  private Holes set(int from, int to, int parity) {
    int first = boundsUpTo(from);
    if (from >= to || (first % 2 == parity && first == boundsUpTo(to - 1))) {
      return this;
    }
    int before = boundsUpTo(from - 1);
    int after = boundsUpTo(to);
    int[] next = Arrays.copyOf(bounds, bounds.length + 2);
    int count = before;
    if (before % 2 != parity) {
      next[count++] = from;
    }
    if (after % 2 != parity) {
      next[count++] = to;
    }
    System.arraycopy(bounds, after, next, count, bounds.length - after);
    Holes changed = new Holes(Arrays.copyOf(next, count + bounds.length - after));
    return changed.bounds.length > 2 * MAX ? changed.withoutShortest() : changed;
  }

  private Holes withoutShortest() {
    int shortest = 0;
    for (int i = 2; i < bounds.length; i += 2) {
      if (bounds[i + 1] - bounds[i] < bounds[shortest + 1] - bounds[shortest]) {
        shortest = i;
      }
    }
    return without(bounds[shortest], bounds[shortest + 1]);
  }

  private int boundsUpTo(int block) {
    int at = Arrays.binarySearch(bounds, block);
    return at < 0 ? -at - 1 : at + 1;
  }

  int storedBytes() {
    return Short.BYTES + Integer.BYTES * bounds.length;
  }

  void write(DataOutputStream out) throws IOException {
    out.writeShort(bounds.length / 2);
    for (int bound : bounds) {
      out.writeInt(bound);
    }
  }

  static Holes read(DataInputStream in, long fileBytes) throws IOException {
    int[] bounds = new int[2 * in.readUnsignedShort()];
    for (int i = 0; i < bounds.length; i++) {
      bounds[i] = in.readInt();
      if (bounds[i] <= (i == 0 ? -1 : bounds[i - 1]) || bounds[i] > blockFrom(fileBytes)) {
        throw new IOException("its holes make no sense");
      }
    }
    return new Holes(bounds);
  }
}
