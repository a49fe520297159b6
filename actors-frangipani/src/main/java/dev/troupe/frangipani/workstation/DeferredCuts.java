package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.Put;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Cuts of one block that Petal has only in the log. Done together, they take one write for each
 * partition and not one for each deleted file. Each record repeats them until then.
 */
final class DeferredCuts {
  private static final int MAX = 128;

  private final Map<Long, Cut> byLock = new TreeMap<>();
  private int quietTicks;

  /** Returns those that free too much space to wait. */
  List<Cut> defer(List<Cut> cuts) {
    cuts.stream()
        .filter(DeferredCuts::isSmall)
        .forEach(
            cut -> {
              byLock.put(Layout.lockOf(cut.block()), cut);
              quietTicks = 0;
            });
    return cuts.stream().filter(cut -> !isSmall(cut)).toList();
  }

  private static boolean isSmall(Cut cut) {
    return cut.end() - cut.block() == 1;
  }

  List<Cut> all() {
    return List.copyOf(byLock.values());
  }

  void tick() {
    quietTicks = Math.min(2, quietTicks + 1);
  }

  /** There are many, or a whole tick has brought no further one. */
  boolean areDue() {
    return byLock.size() >= MAX || (quietTicks == 2 && !byLock.isEmpty());
  }

  /**
   * What must be done before these metadata are logged or placed: all, or none. A replay of a cut
   * would hit the file's later bytes, and none comes once the inode is in place.
   */
  List<Cut> takeBefore(List<Put> metadata) {
    if (!areDue() && metadata.stream().noneMatch(put -> byLock.containsKey(put.block()))) {
      return List.of();
    }
    List<Cut> all = all();
    byLock.clear();
    return all;
  }
}
