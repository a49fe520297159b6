package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Layout;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/** Remembers the names under which files were last used, to tell a user which ones have a loss. */
final class KnownPaths {
  private static final class Name {
    /** It stays when its own entry is evicted. Null for the root, and where it is unknown. */
    Name directory;

    String text;
  }

  /** The least recently used first. */
  private final Map<Long, Name> byLock = new LinkedHashMap<>(64, 0.75f, true);

  private final int max;
  private final LongPredicate isInUse;

  KnownPaths(int max, LongPredicate isInUse) {
    this.max = max;
    this.isInUse = isInUse;
  }

  void onNamed(long directory, String text, long lock) {
    Name above = of(directory);
    Name name = of(lock);
    name.directory = above;
    name.text = text;
    for (int tries = 0; tries < 4 && byLock.size() > max; tries++) {
      long oldest = byLock.keySet().iterator().next();
      Name evicted = byLock.remove(oldest);
      if (isInUse.test(oldest)) {
        byLock.put(oldest, evicted);
      }
    }
  }

  private Name of(long lock) {
    Name name = byLock.get(lock);
    if (name == null) {
      name = new Name();
      name.text = lock == Layout.inode(Layout.ROOT) ? null : "inode-" + Layout.inodeOf(lock);
      byLock.put(lock, name);
    }
    return name;
  }

  /** From the root, or else from {@code inode-N}. Old names may form a cycle. */
  List<String> pathOf(long lock) {
    Deque<String> path = new ArrayDeque<>();
    for (Name at = of(lock);
        at != null && at.text != null && path.size() < Lookup.MAX_PATH / 2;
        at = at.directory) {
      path.addFirst(at.text);
    }
    return List.copyOf(path);
  }
}
