package dev.troupe.bench.gfs;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;

/**
 * Bytes of which no two blocks are equal, the same ones each time, and made without effort.
 *
 * @param length of them all
 */
public record Content(long length) {

  /** No part that is asked for may go over the end of one. */
  static final int BLOCK = 1 << 20;

  private static final int STARTS = 4 << 20;

  /** Odd, so that {@link #STARTS} blocks begin at as many places. */
  private static final long STRIDE = 65_537;

  private static final byte[] POOL = new byte[STARTS + BLOCK];

  static {
    new SplittableRandom(1).nextBytes(POOL);
  }

  /** Where they are. Nobody may write there. */
  record Part(byte[] array, int offset, int length) {

    ByteBuffer buffer() {
      return ByteBuffer.wrap(array, offset, length).slice();
    }
  }

  /** How many parts there are of at most so many bytes, which divide a block. */
  int parts(int size) {
    return (int) ((length + size - 1) / size);
  }

  /** One of them, counted from 0. */
  Part part(int number, int size) {
    long from = (long) number * size;
    int start = (int) (from / BLOCK * STRIDE % STARTS + from % BLOCK);
    return new Part(POOL, start, (int) Math.min(size, length - from));
  }

  /** Writes all bytes. */
  public void writeTo(OutputStream out) throws IOException {
    for (int i = 0; i < parts(BLOCK); i++) {
      Part part = part(i, BLOCK);
      out.write(part.array(), part.offset(), part.length());
    }
  }

  /** Of all bytes. */
  public long checksum() {
    return checksum(0, length);
  }

  /** Of so many from an offset on. */
  long checksum(long offset, long count) {
    CRC32C sum = new CRC32C();
    for (long at = offset; at < offset + count; ) {
      Part block = part((int) (at / BLOCK), BLOCK);
      int skipped = (int) (at % BLOCK);
      int taken = (int) Math.min(BLOCK - skipped, offset + count - at);
      sum.update(block.array(), block.offset() + skipped, taken);
      at += taken;
    }
    return sum.getValue();
  }
}
