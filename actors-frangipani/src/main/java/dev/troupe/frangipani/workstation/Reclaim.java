package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Changes;
import dev.troupe.frangipani.layout.Changes.Change;
import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.FormatMark;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.layout.Page;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.ReclaimRules.Verdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Carries the changes, open files and advisory locks of a lost lease over to the next one. The
 * paper (§6) throws them away.
 *
 * <p>It is the new lease's first operation, and an ordinary one. The lock server grants the old
 * lease's exclusive locks only when Petal refuses that lease and its log is replayed, so the blocks
 * that it reads are final. What it keeps gets a new version, and goes through the new log.
 */
final class Reclaim implements Operation<Void> {
  private final LiveMount lost;
  private final Unwritten unwritten;
  private Call<Void> attempt;

  Reclaim(LiveMount lost) {
    this.lost = lost;
    unwritten = lost.unwritten;
  }

  /** The mount whose changes wait. */
  LiveMount lost() {
    return lost;
  }

  /** Under a lease. While Petal is silent it holds no locks, for which others would wait. */
  void proceed(LiveMount mount) {
    if (mount.isPetalSilent()) {
      if (attempt != null) {
        attempt.interrupt();
      }
    } else if (attempt == null || attempt.isOver()) {
      attempt = new Call<>("reclaim", this::execute, (nothing, failure) -> {});
      attempt.begin(mount);
    }
  }

  /** The attempt under way has lost its lease, too. */
  void restart() {
    attempt = null;
  }

  @Override
  public boolean mayRun(Mount mount) {
    return mount instanceof LiveMount live && live.hasValidLease();
  }

  @Override
  public Void run(Transaction tx) {
    LiveMount mount = tx.writer();
    SortedMap<Long, Mode> locks = locks(mount);
    tx.lockAll(locks);
    locks.keySet().forEach(tx::prefetch);
    Map<Long, Content> stored = new HashMap<>();
    locks.keySet().forEach(lock -> stored.put(lock, tx.content(lock)));
    if (lost.cache.isDirty(FormatMark.BLOCK)) {
      tx.raiseFormat(Metadata.EXTENDED);
    }
    Verdict verdict =
        ReclaimRules.decide(unwritten.running, unwritten.pending, stored, mount.clerk::isAlone);
    tx.onCommit(() -> carryOut(mount, verdict, stored, tx.version()));
    return null;
  }

  private SortedMap<Long, Mode> locks(LiveMount mount) {
    SortedMap<Long, Mode> locks = new TreeMap<>();
    mount.openFiles().forEach(file -> locks.put(Layout.inode(file.inode), Mode.SHARED));
    unwritten.locked.forEach(lock -> locks.put(lock, Mode.EXCLUSIVE));
    // Only the inodes tell whether the write-back under way has counted.
    for (Changes due : List.of(unwritten.pending, unwritten.running.then(unwritten.pending))) {
      due.byLock.forEach(
          (lock, change) -> {
            if (!change.isVoid()) {
              locks.merge(lock, change.after() == null ? Mode.SHARED : Mode.EXCLUSIVE, Mode::max);
            }
            if (ReclaimRules.needsSegment(change)) {
              locks.put(ReclaimRules.segmentOf(lock), Mode.EXCLUSIVE);
            }
          });
    }
    return locks;
  }

  private void carryOut(LiveMount mount, Verdict verdict, Map<Long, Content> stored, long version) {
    verdict
        .due()
        .byLock
        .forEach(
            (lock, change) -> {
              if (verdict.keeps(lock)) {
                keep(mount, lock, change, version);
                mount.unwritten.pending.join(lock, verdict.due().groupOf(lock));
              }
            });
    Set<Long> unlocked = renewAdvisoryLocks(mount, verdict, version);
    for (OpenFile file : mount.openFiles()) {
      long lock = Layout.inode(file.inode);
      // A lock in one file may guard another. A file that failed could not end its own locks.
      boolean unguarded =
          !unlocked.isEmpty()
              && !unwritten.locked.contains(lock)
              && !verdict.keeps(lock)
              && !ReclaimRules.isSame(lost.cache.peek(lock), stored.get(lock));
      if (!exists(file, mount.cache.peek(lock))
          || unlocked.contains(lock)
          || (file.writes && (unguarded || (verdict.loses(lock) && lost.cache.isDirty(lock))))) {
        mount.leaveBehind(file, lost);
      }
    }
    mount.orphans().adopt(lost.orphans().all());
    if (mount.losses.onReclaimed(lost, verdict)) {
      mount.openFiles().stream()
          .filter(file -> file.isWitness)
          .forEach(file -> mount.leaveBehind(file, lost));
    }
    lost.cache.discard();
    mount.onReclaimed();
  }

  private void keep(LiveMount mount, long lock, Change change, long version) {
    if (change.after() == null) {
      mount.unwritten.pending.add(lock, change);
      return;
    } else if (change.isVoid()) {
      return;
    }
    boolean wasFree = ((Inode) mount.cache.peek(lock)).isFree();
    put(mount, change.after(), version);
    if (wasFree != change.after().isFree()) {
      Segment bitmap = ((Segment) mount.cache.peek(ReclaimRules.segmentOf(lock))).copy();
      bitmap.set(change.after().number(), !change.after().isFree());
      put(mount, bitmap, version);
    }
    if (change.cutAt() != Changes.UNCUT) {
      mount.unwritten.onTruncated(lock, change.cutAt());
      mount.cache.truncate(lock, change.cutAt());
    }
    lost.cache
        .under(lock, true)
        .forEach(
            (block, content) -> {
              if (content instanceof Page) {
                mount.cache.put(block, content);
              } else if (block != lock) {
                put(mount, (Metadata) content, version);
              }
            });
  }

  private void put(LiveMount mount, Metadata original, long version) {
    Metadata copy = original.copy();
    copy.version = version;
    if (copy instanceof Inode inode) {
      inode.ranges = ReclaimRules.renewed(inode.ranges, lost.lease(), mount.lease());
      mount.unwritten.onChanged(inode);
    }
    mount.cache.put(copy.block, copy);
  }

  /** Returns the files whose advisory locks have ended. */
  private Set<Long> renewAdvisoryLocks(LiveMount mount, Verdict verdict, long version) {
    Set<Long> ended = new HashSet<>();
    for (long lock : unwritten.locked) {
      Content file = mount.cache.peek(lock);
      if (!verdict.loses(lock) && ReclaimRules.hasRanges(file, lost.lease())) {
        put(mount, (Inode) file, version);
      } else if (!ReclaimRules.hasRanges(file, mount.lease())) {
        ended.add(lock);
      }
    }
    return ended;
  }

  private static boolean exists(OpenFile file, Content now) {
    return now instanceof Inode inode && !inode.isFree() && inode.generation == file.generation;
  }
}
