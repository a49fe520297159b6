package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.NodeId;
import dev.troupe.frangipani.workstation.Transaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the FIFOs, sockets and devices that the kernel has looked up last. It opens them
 * without telling, so their inodes go with their last name, while a program may still stat them.
 */
final class SpecialNodes {
  private static final int MAX = 8192;

  /** The oldest first. */
  private final Map<Long, Inode> byNode = new LinkedHashMap<>();

  void onSent(Inode inode) {
    if (inode.kind.isSpecial()) {
      byNode.remove(NodeId.of(inode));
      byNode.put(NodeId.of(inode), inode);
      if (byNode.size() > MAX) {
        byNode.remove(byNode.keySet().iterator().next());
      }
    }
  }

  /** Returns the last attributes of a special file that is gone. */
  Optional<Vfs.Entry> ifDeleted(Transaction tx, long node) {
    if (!byNode.containsKey(node) || NodeId.find(tx, node, Mode.SHARED).isPresent()) {
      return Optional.empty();
    }
    Inode last = byNode.get(node).copy();
    last.links = 0;
    return Optional.of(new Vfs.Entry(node, last.status(), 0, 0));
  }
}
