package dev.troupe.gfs.disk;

import java.util.Arrays;

/**
 * Recognizes the holes of a power failure. Of an append that was not synced, any sectors may be on
 * the disk, and the others read as zeros.
 */
final class Sectors {
  /** The smallest unit that a disk writes whole. */
  static final int BYTES = 512;

  private static final byte[] ZEROS = new byte[BYTES];

  private Sectors() {}

  /** Bytes from a file's position to the end of its sector. */
  static int rest(long position) {
    return BYTES - (int) (position % BYTES);
  }

  /**
   * Whether only zeros stand from an index to the end of its sector, or of the bytes.
   *
   * @param position of that index in the file
   */
  static boolean isUnwritten(byte[] bytes, int index, long position) {
    int count = Math.min(rest(position), bytes.length - index);
    return Arrays.equals(bytes, index, index + count, ZEROS, 0, count);
  }
}
