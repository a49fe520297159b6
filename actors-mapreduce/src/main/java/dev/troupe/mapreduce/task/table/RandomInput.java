package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.packing.ArrayInput;
import java.io.EOFException;
import java.io.InputStream;

/** A file that is read at any offset. Of a file in GFS, a task has only some ranges. */
public interface RandomInput {

  /** The bytes from {@code start} up to {@code end}, which is not among them. */
  record Range(long start, long end) {
    public long length() {
      return end - start;
    }
  }

  /** Of the whole file. */
  long length();

  /**
   * Where the bytes that can be read from this offset on end; at most the offset if there are none.
   */
  default long availableTo(long offset) {
    return length();
  }

  /** Reads bytes that are available. A failure of the disk is a {@code FaultException}. */
  void read(long offset, byte[] into, int at, int count);

  /** Whether all of the range is available. */
  default boolean has(Range range) {
    return availableTo(range.start()) >= range.end();
  }

  /** All bytes of the range. */
  default byte[] bytes(Range range) throws EOFException {
    if (range.start() < 0 || range.length() < 0 || !has(range)) {
      throw new EOFException("it ends too early");
    }
    byte[] bytes = new byte[Math.toIntExact(range.length())];
    read(range.start(), bytes, 0, bytes.length);
    return bytes;
  }

  /** The available bytes of the range, without a buffer. */
  default InputStream stream(Range range) {
    long end = Math.min(range.end(), availableTo(range.start()));
    return new ArrayInput() {
      private long position = range.start();

      @Override
      protected int fill(byte[] bytes, int offset, int length) {
        if (position >= end) {
          return -1;
        }
        int count = (int) Math.min(length, end - position);
        RandomInput.this.read(position, bytes, offset, count);
        position += count;
        return count;
      }
    };
  }
}
