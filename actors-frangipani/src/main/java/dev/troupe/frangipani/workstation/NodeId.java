package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import java.util.Optional;

/**
 * A kernel's number for a file: its inode, and above that a hash of its generation. So the
 * workstation needs no table of the files that the kernel knows.
 */
public final class NodeId {
  private static final long INODE_BITS = Layout.INODES - 1;

  private NodeId() {}

  public static long of(Inode inode) {
    return ((inode.generation * 0x9E3779B97F4A7C15L) & ~INODE_BITS) | inode.number();
  }

  public static long inode(long node) {
    return node & INODE_BITS;
  }

  public static long lock(long node) {
    return Layout.inode(inode(node));
  }

  /** Empty if the file is gone, even if another one has its inode. */
  public static Optional<Inode> find(Transaction tx, long node, Mode intent) {
    return inode(node) == 0
        ? Optional.empty()
        : Optional.of(tx.inode(inode(node), intent))
            .filter(found -> !found.isFree() && of(found) == node);
  }

  /** After ESTALE the kernel walks the call's path once more. */
  public static Inode resolve(Transaction tx, long node, Mode intent) {
    return find(tx, node, intent)
        .orElseThrow(() -> Errno.ESTALE.at("inode " + inode(node), "the file is gone"));
  }
}
