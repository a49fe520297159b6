package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.util.Arrays;
import org.apache.pekko.annotation.InternalApi;

/**
 * Bytes to be appended, with their checksums.
 *
 * @param bytes the first {@code count} of which count
 * @param sums CRC-32C of each block of {@link GfsLimits#BLOCK}, counted from the first byte
 */
@InternalApi
public record Piece(byte[] bytes, int count, int[] sums) {
  private static final byte[] ZEROS = new byte[GfsLimits.PIECE];

  /** All of an array. */
  public static Piece of(byte[] bytes, int[] sums) {
    return new Piece(bytes, bytes.length, sums);
  }

  /** Zeros, at most {@link GfsLimits#PIECE} of them: padding (§3.3). */
  public static Piece zeros(int count) {
    return new Piece(ZEROS, count, Checksums.ofBlocks(ZEROS, count));
  }

  /** Whether the bytes are those of which the checksums were made. */
  public boolean isIntact() {
    return Arrays.equals(sums, Checksums.ofBlocks(bytes, count));
  }

  /** Whether the number of checksums fits that of the bytes. */
  public boolean isWellFormed() {
    return count > 0
        && count <= GfsLimits.PIECE
        && sums.length == (count + GfsLimits.BLOCK - 1) / GfsLimits.BLOCK;
  }
}
