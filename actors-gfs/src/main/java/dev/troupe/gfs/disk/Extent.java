package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.util.Arrays;

/**
 * The length of a replica and the checksum of each of its blocks (§5.2). Unchangeable: who reads
 * has one, while the replica grows.
 */
final class Extent {
  static final Extent EMPTY = new Extent(0, new int[0], 0);

  private final long length;

  /**
   * Of full blocks. Extents that grew out of each other share it: none looks beyond its own end.
   */
  private final int[] full;

  /** Of the filled part of the last block; 0 if that is empty. */
  private final int last;

  private Extent(long length, int[] full, int last) {
    this.length = length;
    this.full = full;
    this.last = last;
  }

  long length() {
    return length;
  }

  /** How many blocks have a byte. */
  int blocks() {
    return (int) ((length + GfsLimits.BLOCK - 1) / GfsLimits.BLOCK);
  }

  /** How many bytes of the block are filled. */
  int filled(int block) {
    return (int) Math.min(GfsLimits.BLOCK, length - (long) block * GfsLimits.BLOCK);
  }

  int sum(int block) {
    return block < fullBlocks() ? full[block] : last;
  }

  private int fullBlocks() {
    return (int) (length / GfsLimits.BLOCK);
  }

  /**
   * With these bytes behind the others. Their checksums are taken as they came; only where a block
   * of the piece lies across two of the replica its bytes are looked at.
   *
   * @throws IOException if such bytes do not fit their checksum
   */
  Extent with(Piece piece) throws IOException {
    Extent grown = this;
    for (int i = 0, from = 0; from < piece.count(); i++, from += GfsLimits.BLOCK) {
      int count = Math.min(GfsLimits.BLOCK, piece.count() - from);
      int space = GfsLimits.BLOCK - (int) (grown.length % GfsLimits.BLOCK);
      if (count <= space) {
        grown = grown.grown(count, piece.sums()[i]);
        continue;
      }
      int before = Checksums.of(piece.bytes(), from, space);
      int behind = Checksums.of(piece.bytes(), from + space, count - space);
      if (Checksums.join(before, behind, count - space) != piece.sums()[i]) {
        throw new IOException("what is to be written does not fit its checksum");
      }
      grown = grown.grown(space, before).grown(count - space, behind);
    }
    return grown;
  }

  /** With so many bytes more in the last block, which has space for them. */
  private Extent grown(int count, int sum) {
    return upTo(length + count, Checksums.join(last, sum, count));
  }

  /**
   * Up to this length, which is in the last block or ends the next one.
   *
   * @param sum of all bytes of the block that ends there
   */
  Extent upTo(long newLength, int sum) {
    if (newLength % GfsLimits.BLOCK != 0) {
      return new Extent(newLength, full, sum);
    }
    int block = (int) (newLength / GfsLimits.BLOCK) - 1;
    int[] space = block < full.length ? full : Arrays.copyOf(full, Math.max(16, 2 * block));
    space[block] = sum;
    return new Extent(newLength, space, 0);
  }

  /** Shorter; the checksum is that of the filled part of the last block, 0 if that is full. */
  Extent cut(long newLength, int lastSum) {
    int[] own = Arrays.copyOf(full, (int) (newLength / GfsLimits.BLOCK));
    return new Extent(newLength, own, newLength % GfsLimits.BLOCK == 0 ? 0 : lastSum);
  }
}
