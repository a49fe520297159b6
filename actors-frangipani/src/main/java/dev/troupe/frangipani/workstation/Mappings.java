package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Tracks the files of which the kernel has pages, and keeps their mappings coherent.
 *
 * <p>FUSE reports neither {@code mmap} nor a change of a page. But a writable mapping needs a file
 * that is open for writing, and {@code mmap} drops all earlier pages. So the pages of such a file
 * are read under the exclusive lock, and recalled before its release. Other pages are invalidated
 * after the release.
 */
public final class Mappings {
  private final LongConsumer invalidate;
  private final LongConsumer recall;
  private final Map<Long, Set<OpenFile>> writersByLock = new HashMap<>();
  private final Map<Long, Long> readOnlyByLock = new HashMap<>();

  /** Each file as this workstation has last seen or changed it. */
  private final Map<Long, Inode> writableByLock = new HashMap<>();

  /** The writable pages that have outlived their lock, until they are recalled. */
  private final Map<Long, Inode> orphanedByLock = new HashMap<>();

  /** Their programs would go on with old bytes in place of their own. */
  private final Set<OpenFile> failed = new HashSet<>();

  /** The nodes whose pages a sync waits for. */
  private final Set<Long> awaited = new HashSet<>();

  Mappings(LongConsumer invalidate, LongConsumer recall) {
    this.invalidate = invalidate;
    this.recall = recall;
  }

  void onOpened(OpenFile file) {
    if (file.writes) {
      writersByLock.computeIfAbsent(Layout.inode(file.inode), lock -> new HashSet<>()).add(file);
    }
  }

  /** The kernel writes the pages of a mapping before it releases its file. */
  void onReleased(OpenFile file) {
    failed.remove(file);
    long lock = Layout.inode(file.inode);
    Set<OpenFile> writers = writersByLock.get(lock);
    if (writers != null && writers.remove(file) && writers.isEmpty()) {
      writersByLock.remove(lock);
      Inode mapped = writableByLock.remove(lock);
      if (mapped != null) {
        readOnlyByLock.put(lock, NodeId.of(mapped));
      }
    }
  }

  /** Takes the lock that the pages need. */
  public Inode toRead(Transaction tx, OpenFile open) {
    long lock = Layout.inode(open.inode);
    if (failed.contains(open)) {
      throw loss(open);
    } else if (!writersByLock.containsKey(lock)) {
      Inode file = tx.inode(open, Mode.SHARED);
      tx.onCommit(() -> readOnlyByLock.put(lock, NodeId.of(file)));
      return file;
    }
    tx.lock(lock, Mode.EXCLUSIVE);
    Inode file = tx.inode(open, Mode.SHARED);
    tx.onCommit(() -> writableByLock.put(lock, file));
    return file;
  }

  /** A page is written whole, so an outdated one would undo the writes of other workstations. */
  public Inode toWrite(Transaction tx, OpenFile open, long position, ByteBuffer pages) {
    Inode known = orphanedByLock.get(Layout.inode(open.inode));
    if (known != null
        && known.generation == open.generation
        && !(open.mount.equals(tx.writer())
            && isUnchanged(known, tx.inode(open, Mode.EXCLUSIVE)))) {
      failed.addAll(writersByLock.getOrDefault(known.block, Set.of()));
      tx.writer().losses.onPagesLost(known, position, pages);
      throw loss(open);
    }
    return tx.inode(open, Mode.EXCLUSIVE);
  }

  private static FrangipaniException loss(OpenFile open) {
    return Errno.EIO.at(
        open.path,
        "the changes in its mapping are lost: another workstation has changed it after the lease");
  }

  /** This workstation changes a file. */
  void onChanged(Content before, Inode after) {
    writableByLock.replace(after.block, after);
    Inode known = orphanedByLock.get(after.block);
    if (known != null && before instanceof Inode old && isUnchanged(known, old)) {
      orphanedByLock.put(after.block, after);
    }
  }

  private static boolean isUnchanged(Inode known, Inode now) {
    return known.generation == now.generation
        && known.size == now.size
        && known.changed.equals(now.changed);
  }

  boolean isWritable(long lock) {
    return writableByLock.containsKey(lock);
  }

  void recall(long lock) {
    recall.accept(NodeId.of(writableByLock.get(lock)));
  }

  /** Has the kernel hand over every page that a program may have changed. */
  void recallAll() {
    for (Map<Long, Inode> files : List.of(writableByLock, orphanedByLock)) {
      files.values().stream().map(NodeId::of).filter(awaited::add).toList().forEach(recall::accept);
    }
  }

  boolean areRecalled() {
    return awaited.isEmpty();
  }

  public void onRecalled(long node) {
    awaited.remove(node);
    for (Map<Long, Inode> files : List.of(writableByLock, orphanedByLock)) {
      files.computeIfPresent(
          NodeId.lock(node), (lock, file) -> NodeId.of(file) == node ? null : file);
    }
  }

  void onLockReleased(long lock) {
    Long node = readOnlyByLock.remove(lock);
    if (node != null) {
      invalidate.accept(node);
    }
  }

  void invalidateReadOnly() {
    readOnlyByLock.values().forEach(invalidate::accept);
    readOnlyByLock.clear();
  }

  void onLeaseLost() {
    invalidateReadOnly();
    writableByLock.forEach(orphanedByLock::putIfAbsent);
    writableByLock.keySet().forEach(this::recall);
    writableByLock.clear();
  }
}
