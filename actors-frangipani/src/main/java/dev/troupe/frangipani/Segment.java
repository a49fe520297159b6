package dev.troupe.frangipani;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.BitSet;
import java.util.stream.LongStream;

/** A part of the allocation bitmap, with a lock of its own (§3). */
final class Segment extends Metadata {
  static final int INODES = 4096;

  private BitSet taken = new BitSet();

  Segment(long block) {
    super(block);
    if (block == 0) {
      taken.set(0, (int) Layout.ROOT + 1);
    }
  }

  /** The lowest free inode from that one on; an inode of the next segment if there is none. */
  long nextFree(long from) {
    return first() + taken.nextClearBit((int) (from - first()));
  }

  long first() {
    return block * INODES;
  }

  boolean covers(long inode) {
    return Layout.segmentOf(inode) == block && inode != FormatMark.INODE;
  }

  boolean isTaken(long inode) {
    return taken.get((int) (inode - first()));
  }

  void set(long inode, boolean isTaken) {
    taken.set((int) (inode - first()), isTaken);
  }

  LongStream taken() {
    return taken.stream().mapToLong(bit -> first() + bit);
  }

  @Override
  Segment copy() {
    Segment copy = new Segment(block);
    copy.taken = (BitSet) taken.clone();
    return copy;
  }

  @Override
  void write(DataOutputStream out) throws IOException {
    out.write(taken.toByteArray());
  }

  @Override
  void read(DataInputStream in) throws IOException {
    taken = BitSet.valueOf(in.readNBytes(INODES / Byte.SIZE));
  }

  @Override
  public int weight() {
    return 80 + INODES / Byte.SIZE;
  }
}
