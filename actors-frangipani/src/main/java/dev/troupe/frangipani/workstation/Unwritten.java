package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Changes;
import dev.troupe.frangipani.layout.Changes.Change;
import dev.troupe.frangipani.layout.FormatMark;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Metadata;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tracks what a mount would have to {@link Reclaim} if it lost its lease now. */
final class Unwritten {
  /** Of the write-back under way, which may or may not have reached Petal. */
  Changes running = new Changes();

  Changes pending = new Changes();

  /** The locks of the files in which this lease has advisory locks. */
  final Set<Long> locked = new TreeSet<>();

  private final LiveMount mount;

  Unwritten(LiveMount mount) {
    this.mount = mount;
  }

  /** Before an operation's blocks enter the cache. It is void without the {@code premises}. */
  void onCommit(List<Metadata> edited, List<Transaction.Need> premises) {
    long group = -1;
    for (Metadata metadata : edited) {
      if (metadata instanceof Inode inode && onChanged(inode)) {
        group = group < 0 ? inode.block : group;
        pending.join(inode.block, group);
      }
    }
    for (Transaction.Need premise : premises) {
      if (mount.cache.peek(premise.lock()) instanceof Inode inode
          && inode.block != FormatMark.BLOCK) {
        pending.add(inode.block, new Change(inode, null, Changes.UNCUT));
        pending.join(premise.lock(), group);
      }
    }
  }

  /** False for an inode that stays free, and for the {@link FormatMark}, which is raised anew. */
  boolean onChanged(Inode after) {
    Change change = new Change(mount.cache.peek(after.block), after, Changes.UNCUT);
    if (change.isVoid() || after.block == FormatMark.BLOCK) {
      return false;
    }
    pending.add(after.block, change);
    if (!after.ranges.isEmpty() && ReclaimRules.hasRanges(after, mount.lease())) {
      locked.add(after.block);
    } else {
      locked.remove(after.block);
    }
    return true;
  }

  /** Of a file whose inode has changed, too. */
  void onTruncated(long lock, long size) {
    pending.byLock.computeIfPresent(
        lock, (same, change) -> change.then(new Change(null, null, size)));
  }

  void onWriteBack() {
    running = pending;
    pending = new Changes();
  }

  void onDurable() {
    running = new Changes();
  }
}
