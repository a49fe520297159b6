package dev.troupe.frangipani.layout;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.BitSet;
import java.util.stream.LongStream;

/** A part of the allocation bitmap, with a lock of its own (§3). */
public final class Segment extends Metadata {
  public static final int INODES = 4096;

  private BitSet taken = new BitSet();

  public Segment(long block) {
    super(block);
    if (block == 0) {
      taken.set(0, (int) Layout.ROOT + 1);
    }
  }

  /** The lowest free inode from that one on; an inode of the next segment if there is none. */
  public long nextFree(long from) {
    return first() + taken.nextClearBit((int) (from - first()));
  }

  public long first() {
    return block * INODES;
  }

  public boolean covers(long inode) {
    return Layout.segmentOf(inode) == block && inode != FormatMark.INODE;
  }

  public boolean isTaken(long inode) {
    return taken.get((int) (inode - first()));
  }

  public void set(long inode, boolean isTaken) {
    taken.set((int) (inode - first()), isTaken);
  }

  public LongStream taken() {
    return taken.stream().mapToLong(bit -> first() + bit);
  }

  @Override
  public Segment copy() {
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
