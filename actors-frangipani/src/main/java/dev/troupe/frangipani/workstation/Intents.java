package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.Put;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where the next write-back is likely to make files grow. The last record has these ranges as cuts,
 * so its replay removes whatever has arrived there without the next record. Such data can therefore
 * go to Petal beside their record. A replay repeats a cut only while its inode is not in place, so
 * an intent ends there.
 */
final class Intents {
  private static final int MAX = 8;

  /** The oldest first. */
  private final Map<Long, Cut> byLock = new LinkedHashMap<>();

  /** Whether a replay of the last record does the work of all these cuts. */
  boolean cover(List<Cut> undo) {
    return undo.stream().allMatch(this::covers);
  }

  private boolean covers(Cut undo) {
    Cut intent = byLock.get(Layout.lockOf(undo.block()));
    return intent != null
        && undo.end() <= intent.end()
        && intent.lengthOf(undo.block(), Blocks.SIZE) <= undo.keep();
  }

  /** Each begins where its file ends in Petal, so a change of the inode must end the one before. */
  void add(List<Cut> intents) {
    for (Cut intent : intents) {
      byLock.put(Layout.lockOf(intent.block()), intent);
      if (byLock.size() > MAX) {
        byLock.remove(byLock.keySet().iterator().next());
      }
    }
  }

  /** Those of the inodes among the blocks. */
  void end(List<Put> blocks) {
    blocks.forEach(put -> byLock.remove(put.block()));
  }

  List<Cut> all() {
    return List.copyOf(byLock.values());
  }
}
