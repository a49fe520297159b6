package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsLimits;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Bytes that go into one chunk in one mutation.
 *
 * @param chunk counted from 0
 * @param offset in the chunk
 * @param bytes at most {@link GfsLimits#PIECE}
 */
record WritePart(int chunk, long offset, byte[] bytes) {

  long end() {
    return offset + bytes.length;
  }

  /** What is left of it behind an offset in the chunk. */
  WritePart from(long newOffset) {
    int skipped = (int) Math.max(0, newOffset - offset);
    return skipped == 0
        ? this
        : new WritePart(chunk, newOffset, Arrays.copyOfRange(bytes, skipped, bytes.length));
  }

  /** CRC-32C of each block (§5.2), computed once, here. */
  static int[] sums(byte[] bytes) {
    int[] sums = new int[(bytes.length + GfsLimits.BLOCK - 1) / GfsLimits.BLOCK];
    for (int i = 0; i < sums.length; i++) {
      int begin = i * GfsLimits.BLOCK;
      CRC32C crc = new CRC32C();
      crc.update(bytes, begin, Math.min(GfsLimits.BLOCK, bytes.length - begin));
      sums[i] = (int) crc.getValue();
    }
    return sums;
  }
}
