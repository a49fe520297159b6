package dev.troupe.mapreduce.cluster;

import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.mapreduce.scratch.ScratchSpace;

/** The space that the node's disk budget leaves to jobs. */
record AccountSpace(DiskAccount account) implements ScratchSpace {

  /** Counts an inode as bytes, so that the guard looks more often as they run out. */
  private static final long INODE_BYTES = 64 << 10;

  @Override
  public long measure() {
    return withinInodes(account.measure());
  }

  @Override
  public long recount() {
    return withinInodes(account.recount());
  }

  @Override
  public boolean lacksInodes() {
    return account.lacksInodes();
  }

  private long withinInodes(long bytes) {
    long inodes = account.spaceInInodes().orElse(Long.MAX_VALUE);
    return inodes < bytes / INODE_BYTES ? Math.min(bytes, inodes * INODE_BYTES) : bytes;
  }

  @Override
  public String limit() {
    return account.limit();
  }
}
