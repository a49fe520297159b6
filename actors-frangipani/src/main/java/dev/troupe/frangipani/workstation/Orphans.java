package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Files that have lost their last name while a workstation had them open. The workstation that took
 * the name frees them later. Each of its log records lists them, so its recoverer inherits that
 * duty.
 */
public final class Orphans {
  private final LiveMount mount;
  private final SortedSet<Long> inodes = new TreeSet<>();
  private final Set<Long> reaping = new HashSet<>();

  Orphans(LiveMount mount) {
    this.mount = mount;
  }

  public void freeOrKeep(Transaction tx, Inode nameless) {
    long number = nameless.number();
    tx.lock(nameless.block, Mode.EXCLUSIVE);
    if (mount.clerk.isAlone(nameless.block) && !mount.isOpen(nameless.block)) {
      mount.allocator().free(tx, nameless);
      tx.onCommit(() -> inodes.remove(number));
    } else {
      tx.onCommit(() -> inodes.add(number));
    }
  }

  void adopt(List<Long> more) {
    inodes.addAll(more);
  }

  List<Long> all() {
    return List.copyOf(inodes);
  }

  boolean isReaping() {
    return !reaping.isEmpty();
  }

  void reapAll() {
    all().forEach(this::reap);
  }

  /** Frees the file if it is an orphan that nobody has open any more. */
  void reap(long number) {
    long lock = Layout.inode(number);
    if (!inodes.contains(number) || mount.isOpen(lock) || !reaping.add(number)) {
      return;
    }
    if (mount.clerk.permits(lock, Mode.EXCLUSIVE, false) && !mount.clerk.isAlone(lock)) {
      mount.clerk.giveUp(lock); // only a new grant tells whether the others have closed it
    }
    mount.inBackground(
        "inode " + number,
        tx -> {
          Inode inode = tx.inode(number, Mode.EXCLUSIVE);
          if (!inode.isFree() && inode.links == 0) {
            freeOrKeep(tx, inode);
          } else {
            inodes.remove(number);
          }
        },
        () -> reaping.remove(number));
  }
}
