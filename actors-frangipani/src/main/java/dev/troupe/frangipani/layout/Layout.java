package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.Cut;

/**
 * Where things are on the virtual disk (§3). The disk is sparse, so each inode has a range of
 * blocks to itself, as the paper's large files have, and only inodes are allocated. No block is
 * ever both metadata and data, so a version is never overwritten by a user's bytes (§4).
 *
 * <pre>
 * segment                        the allocation bitmap
 * inode * 2^32                   the inode
 * inode * 2^32 + 1 + bucket      a directory's entries
 * inode * 2^32 + 2^31 + index    a file's bytes
 * 2^62 + (2 * slot + half) * 2^20 + part    the logs
 * </pre>
 *
 * A lock has the number of the first block that it covers: a segment, or an inode with all its
 * blocks.
 */
public final class Layout {
  public static final long ROOT = 1;
  public static final long INODES = 1L << 30;
  public static final long MAX_FILE_BYTES = 1L << 44;
  public static final int LOG_BLOCKS = 1 << 20;

  private static final long DATA = 1L << 31;
  private static final long LOGS = 1L << 62;

  public enum Region {
    SEGMENT,
    INODE,
    BUCKET,
    DATA,
    LOG
  }

  private Layout() {}

  public static long segmentOf(long inode) {
    return inode / Segment.INODES;
  }

  public static long inode(long inode) {
    return inode << 32;
  }

  public static long bucket(long inode, int bucket) {
    return inode(inode) + 1 + bucket;
  }

  /** The block that has this byte of a file. */
  public static long data(long inode, long offset) {
    return inode(inode) + DATA + offset / Blocks.SIZE;
  }

  public static long log(int slot, int half) {
    return LOGS + (2L * slot + half) * LOG_BLOCKS;
  }

  public static long inodeOf(long block) {
    return block >>> 32;
  }

  /** Where in its file a block of data begins. */
  public static long offsetOf(long block) {
    return (block - data(inodeOf(block), 0)) * Blocks.SIZE;
  }

  public static long lockOf(long block) {
    return inodeOf(block) == 0 ? block : inode(inodeOf(block));
  }

  public static Region regionOf(long block) {
    if (block >= LOGS || inodeOf(block) == 0) {
      return block >= LOGS ? Region.LOG : Region.SEGMENT;
    }
    long index = block - lockOf(block);
    if (index == 0) {
      return Region.INODE;
    }
    return index < DATA ? Region.BUCKET : Region.DATA;
  }

  /** Removes the bytes of a file from {@code from} on, where it has none from {@code end} on. */
  public static Cut cut(long inode, long from, long end) {
    return new Cut(data(inode, from), (int) (from % Blocks.SIZE), data(inode, end - 1) + 1);
  }
}
