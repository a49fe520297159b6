package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Inode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the names that the kernel caches. The kernel checks a directory's permissions before it
 * uses a name in it, and so asks for the attributes after each revoke. If another workstation has
 * changed a cached name, that answer waits until the name has expired.
 */
public final class CachedNames {
  private record Name(long inode, long until) {}

  private final Map<Long, Map<String, Name>> byLock = new HashMap<>();

  /** The directories that may have changed since their names were checked. */
  private final Set<Long> doubted = new HashSet<>();

  /** Until when a directory's names are not cached, so that its users do not wait again. */
  private final Map<Long, Long> contended = new HashMap<>();

  void add(long parent, String name, long inode, long until) {
    byLock
        .computeIfAbsent(NodeId.lock(parent), lock -> new HashMap<>())
        .put(name, new Name(inode, until));
  }

  public void remove(long parent, String name) {
    take(parent, name);
  }

  /** The kernel renames its entry, which keeps its lifetime. */
  public void move(long parent, String name, long newParent, String newName) {
    Name moved = take(parent, name);
    remove(newParent, newName);
    if (moved != null) {
      add(newParent, newName, moved.inode(), moved.until());
      doubt(NodeId.lock(newParent));
    }
  }

  private Name take(long parent, String name) {
    Map<String, Name> names = byLock.get(NodeId.lock(parent));
    return names == null ? null : names.remove(name);
  }

  void doubt(long lock) {
    if (byLock.containsKey(lock)) {
      doubted.add(lock);
    }
  }

  void doubtAll() {
    doubted.addAll(byLock.keySet());
  }

  boolean anyStale(Transaction tx, Inode directory, long now, long uncachedNanos) {
    if (!directory.isDirectory() || !doubted.contains(directory.block)) {
      return false;
    }
    boolean stale =
        byLock.get(directory.block).entrySet().stream()
            .anyMatch(
                name -> !Directory.names(tx, directory, name.getKey(), name.getValue().inode()));
    if (stale) {
      contended.put(directory.block, now + uncachedNanos);
    } else {
      doubted.remove(directory.block);
    }
    return stale;
  }

  boolean isContended(long parent) {
    return contended.containsKey(NodeId.lock(parent));
  }

  void expire(long now) {
    byLock.values().forEach(names -> names.values().removeIf(name -> now - name.until() > 0));
    byLock.values().removeIf(Map::isEmpty);
    doubted.retainAll(byLock.keySet());
    contended.values().removeIf(until -> now - until > 0);
  }
}
