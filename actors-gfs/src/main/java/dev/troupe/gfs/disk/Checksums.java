package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.net.Hashes;
import org.apache.pekko.annotation.InternalApi;

/** CRC-32C, and how two of them become that of both parts together without reading the bytes. */
@InternalApi
public final class Checksums {
  /** The polynomial with its highest power in the lowest bit, as all numbers here. */
  private static final int POLYNOMIAL = 0x82F63B78;

  private static final int ONE = 1 << 31;

  /** At k: x to the power of 2^k, modulo the polynomial. */
  private static final int[] POWERS = powers();

  private Checksums() {}

  /** The checksum of a part of an array. */
  public static int of(byte[] bytes, int from, int count) {
    return Hashes.crc32c(bytes, from, count);
  }

  /** The checksum of each block of {@link GfsLimits#BLOCK}, counted from the first byte. */
  public static int[] ofBlocks(byte[] bytes, int count) {
    int[] sums = new int[(count + GfsLimits.BLOCK - 1) / GfsLimits.BLOCK];
    for (int i = 0; i < sums.length; i++) {
      int from = i * GfsLimits.BLOCK;
      sums[i] = of(bytes, from, Math.min(GfsLimits.BLOCK, count - from));
    }
    return sums;
  }

  /** The checksum of two parts, one behind the other, from those of each. */
  static int join(int first, int second, int lengthOfSecond) {
    // Behind the first part lie 8 bits for each byte of the second: first * x^(8 * length) +
    // second.
    int shift = ONE;
    for (int k = 3, rest = lengthOfSecond; rest != 0; k++, rest >>>= 1) {
      if ((rest & 1) != 0) {
        shift = multiply(shift, POWERS[k]);
      }
    }
    return multiply(shift, first) ^ second;
  }

  private static int multiply(int a, int b) {
    int product = 0;
    int shifted = b;
    for (int bit = ONE; bit != 0; bit >>>= 1) {
      if ((a & bit) != 0) {
        product ^= shifted;
      }
      shifted = (shifted & 1) != 0 ? shifted >>> 1 ^ POLYNOMIAL : shifted >>> 1;
    }
    return product;
  }

  private static int[] powers() {
    int[] powers = new int[3 + Integer.SIZE];
    powers[0] = ONE >>> 1; // x
    for (int k = 1; k < powers.length; k++) {
      powers[k] = multiply(powers[k - 1], powers[k - 1]);
    }
    return powers;
  }
}
