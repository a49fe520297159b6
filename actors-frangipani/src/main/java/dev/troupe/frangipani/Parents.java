package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.lock.Mode;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Remembers where the kernel has found each directory that it knows, since inodes store no parent.
 * Another workstation may have moved it, so a rename verifies each step under its lock.
 */
final class Parents {
  private record Link(long parent, String name, long lookups) {}

  /** A rename that lacks a link answers ESTALE, and the kernel looks its path up again. */
  private static final int MOST = 32_768;

  /** The least recently used first. */
  private final Map<Long, Link> byNode = new LinkedHashMap<>(64, 0.75f, true);

  void onLookup(long node, long parent, String name) {
    Link old = byNode.get(node);
    byNode.put(node, new Link(parent, name, old == null ? 1 : old.lookups() + 1));
    if (byNode.size() > MOST) {
      byNode.remove(byNode.keySet().iterator().next());
    }
  }

  void onMoved(long node, long parent, String name) {
    byNode.computeIfPresent(node, (same, old) -> new Link(parent, name, old.lookups()));
  }

  void forget(long node, long lookups) {
    byNode.computeIfPresent(
        node,
        (same, old) ->
            old.lookups() > lookups
                ? new Link(old.parent(), old.name(), old.lookups() - lookups)
                : null);
  }

  long lastKnown(long node) {
    Link link = byNode.get(node);
    return link == null ? node : link.parent();
  }

  /** The target is outside if its ancestors meet those of the source before the moved directory. */
  void requireOutside(Transaction tx, long moved, long source, long target) {
    Set<Long> above = ancestors(tx, target, Set.of(moved, source));
    if (above.contains(moved)) {
      throw Reason.INVALID.at("rename", "a directory cannot move into itself");
    } else if (!above.contains(Vfs.ROOT)
        && Collections.disjoint(above, ancestors(tx, source, above))) {
      throw Errno.ESTALE.at("rename", "another workstation has moved the target");
    }
  }

  /** From the node itself up to one of the ends, or as far as the links are still true. */
  private Set<Long> ancestors(Transaction tx, long node, Set<Long> ends) {
    Set<Long> found = new HashSet<>();
    long at = node;
    while (found.add(at) && !ends.contains(at) && isInPlace(tx, at)) {
      at = lastKnown(at);
    }
    return found;
  }

  private boolean isInPlace(Transaction tx, long node) {
    Link link = byNode.get(node);
    return link != null
        && NodeId.find(tx, link.parent(), Mode.SHARED)
            .filter(parent -> Directory.names(tx, parent, link.name(), NodeId.inode(node)))
            .isPresent();
  }
}
