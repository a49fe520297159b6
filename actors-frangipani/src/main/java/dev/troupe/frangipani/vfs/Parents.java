package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.vfs.ParentTable.Link;
import dev.troupe.frangipani.workstation.Directory;
import dev.troupe.frangipani.workstation.NodeId;
import dev.troupe.frangipani.workstation.Transaction;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Remembers where the kernel has found each directory that it knows, since inodes store no parent.
 * Another workstation may have moved it, so a rename verifies each step under its lock.
 */
final class Parents {
  /**
   * Takes 20 MiB for 786,432 directories. A rename that lacks a link answers ESTALE, and the kernel
   * looks its path up again, but never the working directory.
   */
  private static final int MAX_SLOTS = 1 << 20;

  private final ParentTable byNode = new ParentTable(MAX_SLOTS);

  void onLookup(long node, long parent, String name) {
    Link old = byNode.get(node);
    byNode.put(node, link(parent, name, old == null ? 1 : old.lookups() + 1));
  }

  void onMoved(long node, long parent, String name) {
    Link old = byNode.get(node);
    if (old != null) {
      byNode.put(node, link(parent, name, old.lookups()));
    }
  }

  private static Link link(long parent, String name, int lookups) {
    return new Link(NodeId.inode(parent), Directory.cursorOf(name), lookups);
  }

  void forget(long node, long lookups) {
    Link old = byNode.get(node);
    if (old != null && old.lookups() > lookups) {
      byNode.put(node, new Link(old.parent(), old.cursor(), old.lookups() - (int) lookups));
    } else {
      byNode.remove(node);
    }
  }

  /** The inode of the parent. */
  long lastKnown(long node) {
    Link link = byNode.get(node);
    return link == null ? NodeId.inode(node) : link.parent();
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
    while (found.add(at) && !ends.contains(at)) {
      at = verifiedParent(tx, at);
    }
    return found;
  }

  /** Returns the node itself if its link is unknown or stale. */
  private long verifiedParent(Transaction tx, long node) {
    Link link = byNode.get(node);
    if (link == null) {
      return node;
    }
    Inode parent = tx.inode(link.parent(), Mode.SHARED);
    return parent.isDirectory() && Directory.hasAt(tx, parent, link.cursor(), NodeId.inode(node))
        ? NodeId.of(parent)
        : node;
  }
}
