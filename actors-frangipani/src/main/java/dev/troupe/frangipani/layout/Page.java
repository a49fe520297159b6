package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.petal.Blocks;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A block of a file's bytes. Beyond its length it reads as zeros. */
public final class Page implements Content {
  private static final byte[] ZEROS = new byte[Blocks.SIZE];

  private byte[] bytes;
  private int length;

  /** The array is in a message, too: a change needs a copy. */
  private boolean shared = true;

  Page(byte[] bytes) {
    this.bytes = bytes;
    this.length = bytes.length;
  }

  public static Page hole() {
    return new Page(new byte[0]);
  }

  public int length() {
    return length;
  }

  public void read(int from, int count, ByteBuffer into) {
    int stored = Math.max(0, Math.min(count, length - from));
    into.put(bytes, Math.min(from, length), stored).put(ZEROS, 0, count - stored);
  }

  /** A page that {@code fillsUp} gets all its space at once. */
  public void write(int from, int count, ByteBuffer source, boolean fillsUp) {
    int end = Math.max(length, from + count);
    if (shared || end > bytes.length) {
      bytes =
          Arrays.copyOf(
              bytes, fillsUp ? Blocks.SIZE : Math.min(Blocks.SIZE, Math.max(end, 2 * length)));
      shared = false;
    }
    Arrays.fill(bytes, Math.min(length, from), from, (byte) 0);
    source.get(bytes, from, count);
    length = end;
  }

  public void clear(int from, int count) {
    if (from + count >= length) {
      shorten(from);
    } else {
      write(from, count, ByteBuffer.wrap(ZEROS), false);
    }
  }

  public boolean isZeroOutside(int from, int count) {
    return isZero(0, Math.min(from, length)) && isZero(Math.min(from + count, length), length);
  }

  private boolean isZero(int from, int to) {
    return Arrays.equals(bytes, from, to, ZEROS, from, to);
  }

  public void shorten(long max) {
    length = (int) Math.min(length, max);
  }

  /** The bytes, which no later write changes. */
  public byte[] share() {
    if (length < bytes.length) {
      return Arrays.copyOf(bytes, length);
    }
    shared = true;
    return bytes;
  }

  @Override
  public int weight() {
    return bytes.length;
  }
}
