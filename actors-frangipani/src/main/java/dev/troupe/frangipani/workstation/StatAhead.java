package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.lock.Mode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A program that lists a directory often visits all its files next, and each would cost a lock and
 * a read. From the second such miss on, the workstation fetches the listing's other inodes in
 * batches.
 */
final class StatAhead {
  private static final int MAX_LISTINGS = 8;
  private static final int TICKS_KEPT = 25;

  private static final class Listed {
    List<DirectoryEntry> rest;
    long usedAtTick;
    boolean missed;
  }

  private final Mount mount;
  private final int batch;
  private final Deque<Listed> listings = new ArrayDeque<>();

  StatAhead(Mount mount, int maxLocks) {
    this.mount = mount;
    batch = Math.min(256, maxLocks / 4);
  }

  void onListed(List<DirectoryEntry> entries) {
    Listed listed = new Listed();
    listed.rest = entries;
    listed.usedAtTick = mount.ticks();
    listings.addFirst(listed);
    if (listings.size() > MAX_LISTINGS) {
      listings.removeLast();
    }
  }

  void onMiss(DirectoryEntry entry, Mode intent) {
    listings.removeIf(listed -> mount.ticks() - listed.usedAtTick > TICKS_KEPT);
    listings.stream()
        .filter(listed -> listed.rest.contains(entry))
        .findFirst()
        .ifPresent(
            listed -> {
              List<DirectoryEntry> others =
                  listed.rest.stream()
                      .filter(other -> !other.equals(entry) && other.kind() != FileKind.DIRECTORY)
                      .toList();
              int count = listed.missed ? Math.min(batch, others.size()) : 0;
              others
                  .subList(0, count)
                  .forEach(
                      next ->
                          mount.inBackground(
                              next.name(), tx -> tx.inode(next.inode(), intent), () -> {}));
              listed.rest = others.subList(count, others.size());
              listed.usedAtTick = mount.ticks();
              listed.missed = true;
            });
  }
}
