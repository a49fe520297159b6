package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Changes;
import dev.troupe.frangipani.layout.Changes.Change;
import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Decides which changes outlive a lost lease. Whoever writes under a lock changes its inode, so an
 * inode that Petal has as the lost lease knew it proves that nobody has.
 */
final class ReclaimRules {
  /** The changes that Petal lacks, and the groups among them that cannot be kept. */
  record Verdict(Changes due, Set<Long> lostGroups) {
    boolean keeps(long lock) {
      return due.byLock.containsKey(lock) && !loses(lock);
    }

    boolean loses(long lock) {
      return lostGroups.contains(due.groupOf(lock));
    }
  }

  private ReclaimRules() {}

  /**
   * Compares the changes with the disk after the replay of the lost lease's log.
   *
   * @param stored the inodes of all changes that are not void, and the segments that they need
   * @param isAlone whether no other workstation has the file open
   */
  static Verdict decide(
      Changes running, Changes pending, Map<Long, Content> stored, LongPredicate isAlone) {
    Changes due = hasCounted(running, stored) ? pending : running.then(pending);
    Set<Long> lostGroups = new HashSet<>();
    due.byLock.forEach(
        (lock, change) -> {
          boolean keeps =
              change.isVoid()
                  || (isUntouched(change, running.byLock.get(lock), stored.get(lock))
                      && (!change.frees() || isAlone.test(lock))
                      && !(needsSegment(change)
                          && stored.get(segmentOf(lock)) instanceof Content.Damaged));
          if (!keeps) {
            lostGroups.add(due.groupOf(lock));
          }
        });
    return new Verdict(due, lostGroups);
  }

  /**
   * A record counts wholly or not at all, so one inode tells. It must be one with a new time, since
   * two workstations may free an inode, or end an advisory lock, with the same bytes.
   */
  private static boolean hasCounted(Changes running, Map<Long, Content> stored) {
    return running.byLock.values().stream()
        .filter(change -> change.changesFile() && !change.after().isFree())
        .anyMatch(change -> isSame(change.after(), stored.get(change.after().block)));
  }

  private static boolean isUntouched(Change change, Change sent, Content stored) {
    if (change.wasFree()) {
      return stored instanceof Inode inode && inode.isFree();
    }
    return isSame(change.before(), stored) || (sent != null && isSame(sent.after(), stored));
  }

  /** Not by version: another workstation may give its change the version of one that was lost. */
  static boolean isSame(Content known, Content stored) {
    return known instanceof Inode mine
        && stored instanceof Inode theirs
        && Arrays.equals(mine.encode(), theirs.encode());
  }

  static boolean needsSegment(Change change) {
    return change.after() != null && change.wasFree() != change.after().isFree();
  }

  static long segmentOf(long lock) {
    return Layout.segmentOf(Layout.inodeOf(lock));
  }

  /** Whoever takes an advisory lock removes the file's ranges of all leases that are over. */
  static boolean hasRanges(Content file, long lease) {
    return file instanceof Inode inode
        && inode.ranges.stream().anyMatch(range -> range.lease() == lease);
  }

  static List<Inode.Range> renewed(List<Inode.Range> ranges, long lost, long lease) {
    return ranges.stream()
        .map(
            range ->
                range.lease() != lost
                    ? range
                    : new Inode.Range(
                        lease, range.holder(), range.from(), range.to(), range.shared()))
        .toList();
  }
}
