package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.lock.Clerk;
import dev.troupe.frangipani.lock.Lease;
import dev.troupe.frangipani.lock.Mode;
import java.util.stream.LongStream;

/**
 * Gives out inodes. Each log's slot has segments of its own, so workstations do not meet here
 * unless one deletes another's file.
 */
final class Allocator {
  private static final long SEGMENTS_PER_SLOT = Layout.segmentOf(Layout.INODES) / Lease.SLOTS;

  private final Clerk clerk;
  private final long firstSegment;
  private final int maxAhead;

  /** As far as this workstation knows, its earlier segments are full. */
  private long segment;

  private long roundLength = 1;
  private long allocatedInRound;

  /** How many locks of free inodes it asks for at once; that doubles while files are made. */
  private int ahead = 4;

  Allocator(Clerk clerk, int slot, int maxLocks) {
    this.clerk = clerk;
    this.firstSegment = slot * SEGMENTS_PER_SLOT;
    this.segment = firstSegment;
    this.maxAhead = Math.min(512, maxLocks / 4);
  }

  /**
   * The free inode is not read. It was freed together with its bit, so a version above the
   * segment's is above its own.
   */
  Inode allocate(Transaction tx, String path) {
    do {
      Segment bitmap = tx.segment(segment);
      long inode = bitmap.nextFree(bitmap.first());
      if (bitmap.covers(inode)) {
        prefetchLocks(bitmap, inode);
        tx.edit(bitmap).set(inode, true);
        tx.onCommit(() -> allocatedInRound++);
        logNextFree(tx, bitmap, inode);
        return tx.put(new Inode(Layout.inode(inode)));
      }
    } while (advance());
    throw Reason.NO_SPACE.at(path, "this workstation's share of the inodes is used up");
  }

  /**
   * Goes round, as others free inodes too. A round that has found few makes the next one longer.
   */
  private boolean advance() {
    if (++segment < firstSegment + roundLength) {
      return true;
    }
    boolean foundFew = allocatedInRound < roundLength * Segment.INODES / 2;
    if (foundFew && roundLength < SEGMENTS_PER_SLOT) {
      roundLength *= 2;
      return true;
    }
    boolean foundAny = allocatedInRound > 0;
    segment = firstSegment;
    allocatedInRound = 0;
    return foundAny;
  }

  /**
   * A record can have one of the {@link Intents} only for an inode that it changes. This one gets
   * the segment's version, as a freed inode does.
   */
  private void logNextFree(Transaction tx, Segment bitmap, long taken) {
    long next = bitmap.nextFree(taken + 1);
    if (bitmap.covers(next) && clerk.permits(Layout.inode(next), Mode.EXCLUSIVE, false)) {
      tx.put(new Inode(Layout.inode(next)));
    }
  }

  private void prefetchLocks(Segment bitmap, long first) {
    if (clerk.state(Layout.inode(first)) == Clerk.State.NONE) {
      LongStream.iterate(first, bitmap::covers, inode -> bitmap.nextFree(inode + 1))
          .limit(ahead)
          .forEach(inode -> clerk.prefetch(Layout.inode(inode), Mode.EXCLUSIVE));
      ahead = Math.min(maxAhead, 2 * ahead);
    }
  }

  void free(Transaction tx, Inode inode) {
    long home = Layout.segmentOf(inode.number());
    tx.edit(tx.segment(home)).set(inode.number(), false);
    tx.truncate(inode, 0);
    tx.put(new Inode(inode.block));
    if (home >= firstSegment) {
      tx.onCommit(() -> segment = Math.min(segment, home));
    }
  }
}
