package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Page;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.Blocks;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the sizes that the kernel has for open files, and raises those that another workstation
 * has outgrown. Page faults, {@code copy_file_range}, asynchronous reads and the position after an
 * append use that size even when the attributes are invalid.
 */
public final class KernelSizes {
  private static final class OpenNode {
    final long node;
    final Set<OpenFile> files = new HashSet<>();

    /** The kernel's size is at least this. */
    long size;

    OpenNode(long node) {
      this.node = node;
    }
  }

  private final Kernel kernel;
  private final Map<Long, OpenNode> byLock = new HashMap<>();

  /** The files whose lock was released since the kernel has heard their size. */
  private final Set<OpenNode> doubted = new LinkedHashSet<>();

  KernelSizes(Kernel kernel) {
    this.kernel = kernel;
  }

  void onOpened(OpenFile open, Inode file, boolean kernelHasSize) {
    if (file.kind != FileKind.FILE) {
      return;
    }
    OpenNode known = byLock.get(file.block);
    if (known == null || known.node != NodeId.of(file)) {
      doubted.remove(known);
      known = new OpenNode(NodeId.of(file));
      byLock.put(file.block, known);
    }
    known.files.add(open);
    if (kernelHasSize || file.size == 0) {
      onSent(file);
    } else {
      doubted.add(known);
    }
  }

  void onReleased(OpenFile open) {
    OpenNode known = byLock.get(Layout.inode(open.inode));
    if (known != null && known.files.remove(open) && known.files.isEmpty()) {
      byLock.remove(Layout.inode(open.inode));
      doubted.remove(known);
    }
  }

  void onSent(Inode file) {
    OpenNode known = byLock.get(file.block);
    if (known != null) {
      known.size = file.size;
      doubted.remove(known);
    }
  }

  /** The kernel follows the changes that it has asked for. */
  void onChanged(Inode file) {
    if (!doubted.contains(byLock.get(file.block))) {
      onSent(file);
    }
  }

  void doubt(long lock) {
    OpenNode known = byLock.get(lock);
    if (known != null) {
      doubted.add(known);
    }
  }

  void doubtAll() {
    doubted.addAll(byLock.values());
  }

  public boolean anyDoubted() {
    return !doubted.isEmpty();
  }

  public void refresh(Transaction tx, Inode file) {
    OpenNode known = byLock.get(file.block);
    if (!doubted.contains(known)) {
      return;
    }
    if (file.size > known.size
        && tx.content(Layout.data(file.number(), file.size - 1)) instanceof Page last) {
      ByteBuffer lastByte = ByteBuffer.allocate(1);
      last.read((int) ((file.size - 1) % Blocks.SIZE), 1, lastByte);
      tx.onCommit(() -> kernel.extend(known.node, file.size, lastByte.get(0)));
    }
    tx.onCommit(() -> onSent(file));
  }

  /** Takes one lock at a time, so that no workstation waits for another file's holder. */
  public void refreshAll(Mount mount, Runnable then) {
    Set<OpenNode> left = new HashSet<>(doubted);
    for (OpenNode known : List.copyOf(doubted)) {
      mount.inBackground(
          "size",
          tx ->
              NodeId.find(tx, known.node, Mode.SHARED)
                  .ifPresentOrElse(file -> refresh(tx, file), () -> doubted.remove(known)),
          () -> left.remove(known));
    }
    mount.when(left::isEmpty, then);
  }
}
