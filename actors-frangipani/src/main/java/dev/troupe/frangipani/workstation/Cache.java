package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.layout.Page;
import dev.troupe.frangipani.layout.StoredLength;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A workstation's blocks, by the lock that covers them (§5). Write-backs are numbered, and a block
 * is dirty until the one that takes its last change has ended. Clean blocks leave by second chance.
 */
public final class Cache {
  private static final int SLOT_BYTES = 160;

  /** Where blocks come from. It calls back later. */
  public interface Source {
    void read(long block, Consumer<byte[]> then);
  }

  /**
   * All that was dirty at one instant, between two operations.
   *
   * @param logged the data of the files that have a cut
   * @param ordered the data of the other files
   * @param undo removes those ordered bytes that are beyond the old end of their file, or in its
   *     old holes
   * @param intents the space after the files that have grown, and in the free inodes
   */
  record Dirty(
      List<Put> metadata,
      List<Cut> cuts,
      List<Put> logged,
      List<Put> ordered,
      List<Cut> undo,
      List<Cut> intents,
      Runnable onWritten) {}

  private static final class Covered {
    final long lock;
    final Map<Long, Slot> slots = new HashMap<>(4);
    long changedIn;

    /** Of its pages that no write-back has taken yet. */
    long dirtyData;

    /** Null until the inode is known. */
    StoredLength stored;

    Covered(long lock) {
      this.lock = lock;
    }

    boolean isFree() {
      return slots.get(lock).content instanceof Inode inode && inode.isFree();
    }
  }

  private static final class Slot {
    final Covered covered;
    final long block;

    /** Null while it is read; then {@link #waiting} is not. */
    Content content;

    List<Runnable> waiting;
    int weight;
    long changedIn;
    boolean used = true;

    Slot(Covered covered, long block) {
      this.covered = covered;
      this.block = block;
    }

    boolean isCurrent() {
      return equals(covered.slots.get(block));
    }
  }

  private final Source source;
  private final long capacity;
  private final Map<Long, Covered> byLock = new HashMap<>();
  private final Set<Slot> clean = new LinkedHashSet<>();
  private Set<Slot> dirty = new LinkedHashSet<>();
  private long bytes;
  private long dirtyBytes;
  private long loggedBytes;
  private long nextWriteBack = 1;
  private long lastWritten;
  private long highestVersion;

  Cache(Source source, long capacity) {
    this.source = source;
    this.capacity = capacity;
  }

  /** Null if the block must be read first; that has begun then. */
  Content get(long block) {
    Covered covered = covered(block);
    Slot slot = covered.slots.get(block);
    if (slot != null) {
      slot.used = true;
      return slot.content;
    }
    long valid =
        Layout.regionOf(block) == Layout.Region.DATA
            ? covered.stored.valid() - Layout.offsetOf(block)
            : Blocks.SIZE;
    if (valid <= 0) {
      return Page.hole();
    }
    Slot loading = add(covered, block);
    loading.waiting = new ArrayList<>();
    source.read(block, read -> onLoaded(loading, Content.of(block, read), valid));
    return null;
  }

  void whenLoaded(long block, Runnable then) {
    covered(block).slots.get(block).waiting.add(then);
  }

  /** The answer is void if the block was written, cut off or invalidated meanwhile. */
  private void onLoaded(Slot slot, Content content, long valid) {
    if (slot.isCurrent()) {
      if (content instanceof Page page) {
        page.shorten(valid);
      }
      fill(slot, content);
      clean.add(slot);
    }
    slot.waiting.forEach(Runnable::run);
    slot.waiting = null;
  }

  void put(long block, Content content) {
    Covered covered = covered(block);
    Slot slot = covered.slots.get(block);
    if (slot == null || slot.content == null) {
      slot = add(covered, block);
    }
    if (slot.changedIn == nextWriteBack) {
      countDirty(slot, -slot.weight);
    } else {
      clean.remove(slot);
      dirty.add(slot);
    }
    fill(slot, content);
    countDirty(slot, slot.weight);
    slot.changedIn = nextWriteBack;
    covered.changedIn = nextWriteBack;
  }

  private void countDirty(Slot slot, int weight) {
    dirtyBytes += weight;
    if (slot.content instanceof Page) {
      slot.covered.dirtyData += weight;
      loggedBytes += slot.covered.stored.awaitsCut() ? weight : 0;
    }
  }

  private Covered covered(long block) {
    return byLock.computeIfAbsent(Layout.lockOf(block), Covered::new);
  }

  private static Slot add(Covered covered, long block) {
    Slot slot = new Slot(covered, block);
    covered.slots.put(block, slot);
    return slot;
  }

  private void fill(Slot slot, Content content) {
    bytes -= slot.weight;
    slot.content = content;
    slot.weight = SLOT_BYTES + content.weight();
    bytes += slot.weight;
    if (content instanceof Metadata metadata) {
      observe(metadata.version);
    }
    if (content instanceof Inode inode && slot.covered.stored == null) {
      slot.covered.stored = new StoredLength(inode);
    }
  }

  void truncate(long lock, long size) {
    Covered file = byLock.get(lock);
    boolean awaitedCut = file.stored.awaitsCut();
    file.stored.truncate(size);
    if (!awaitedCut && file.stored.awaitsCut()) {
      loggedBytes += file.dirtyData;
    }
    long last = Layout.data(Layout.inodeOf(lock), size);
    for (Slot slot : List.copyOf(file.slots.values())) {
      if (slot.block == last && size % Blocks.SIZE > 0 && slot.content instanceof Page page) {
        page.shorten(size % Blocks.SIZE);
      } else if (slot.block >= last) {
        remove(slot);
      }
    }
  }

  /** For fsck: Petal has bytes of the file beyond its size. */
  public void cutStrayBytes(long lock, long size) {
    byLock.get(lock).stored.extend(Layout.MAX_FILE_BYTES);
    truncate(lock, size);
  }

  boolean isDirty(long lock) {
    Covered covered = byLock.get(lock);
    return covered != null && covered.changedIn > lastWritten;
  }

  /** Whether the lock has changes that no write-back has taken yet. */
  boolean awaitsWriteBack(long lock) {
    return isDirty(lock) && byLock.get(lock).changedIn == nextWriteBack;
  }

  /** The cached blocks of a clean lock, as many as fit. The inode is the first. */
  List<Put> blocksOf(long lock, int maxBytes) {
    List<Put> blocks = new ArrayList<>();
    Covered covered = byLock.get(lock);
    if (maxBytes == 0 || covered == null || !covered.slots.containsKey(lock)) {
      return blocks;
    }
    int space = maxBytes;
    for (long block : new TreeSet<>(covered.slots.keySet())) {
      byte[] bytes = bytesOf(covered.slots.get(block), space);
      if (bytes == null) {
        break;
      }
      blocks.add(new Put(block, bytes));
      space -= LogRecord.PUT_BYTES + bytes.length;
    }
    return blocks;
  }

  /** Null unless the slot has a sound block that fits. */
  private static byte[] bytesOf(Slot slot, int space) {
    if (slot.content instanceof Page page) {
      return page.length() <= space ? page.share() : null;
    }
    byte[] bytes = slot.content instanceof Metadata metadata ? metadata.encode() : null;
    return bytes != null && bytes.length <= space ? bytes : null;
  }

  /** Of {@link #blocksOf} at the lock's last holder. */
  void takeOver(List<Put> blocks) {
    for (Put put : blocks) {
      Covered covered = covered(put.block());
      if (!covered.slots.containsKey(put.block())) {
        Slot slot = add(covered, put.block());
        fill(slot, Content.of(put.block(), put.bytes()));
        clean.add(slot);
      }
    }
  }

  void invalidate(long lock) {
    if (isDirty(lock)) {
      throw new IllegalStateException("lock " + lock + " is given up with dirty blocks");
    }
    Covered covered = byLock.remove(lock);
    if (covered != null) {
      List.copyOf(covered.slots.values()).forEach(this::remove);
    }
  }

  private void remove(Slot slot) {
    slot.covered.slots.remove(slot.block);
    bytes -= slot.weight;
    if (!clean.remove(slot) && dirty.remove(slot)) {
      countDirty(slot, -slot.weight);
    }
  }

  void trim() {
    while (bytes > capacity && !clean.isEmpty()) {
      Slot oldest = clean.iterator().next();
      if (oldest.used) {
        oldest.used = false;
        clean.remove(oldest);
        clean.add(oldest);
      } else {
        remove(oldest);
      }
    }
  }

  /**
   * Begins the next write-back. A file's inode changes with its data, so it stands for the file.
   */
  Dirty takeDirty() {
    Set<Slot> taken = dirty;
    dirty = new LinkedHashSet<>();
    dirtyBytes = 0;
    loggedBytes = 0;
    nextWriteBack++;
    List<Covered> files =
        taken.stream()
            .filter(slot -> slot.content instanceof Inode)
            .map(slot -> slot.covered)
            .toList();
    Dirty all =
        new Dirty(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            () -> onWritten(taken, files));
    Map<Long, Long> dataEnds = new HashMap<>();
    for (Slot slot : taken) {
      if (slot.content instanceof Page page) {
        (slot.covered.stored.awaitsCut() ? all.logged() : all.ordered())
            .add(new Put(slot.block, page.share()));
        dataEnds.merge(slot.covered.lock, Layout.offsetOf(slot.block) + page.length(), Math::max);
      } else {
        all.metadata().add(new Put(slot.block, ((Metadata) slot.content).encode()));
      }
    }
    all.ordered()
        .forEach(put -> covered(put.block()).stored.undoOf(put).ifPresent(all.undo()::add));
    for (Covered file : files) {
      file.stored.onTaken((Inode) file.slots.get(file.lock).content);
      long inode = Layout.inodeOf(file.lock);
      long end = dataEnds.getOrDefault(file.lock, 0L);
      Optional<Cut> cut = file.stored.takeCut(inode);
      Optional<Cut> undo = cut.isPresent() ? Optional.empty() : file.stored.undoOf(inode, end);
      cut.ifPresent(all.cuts()::add);
      undo.ifPresent(all.undo()::add);
      file.stored.extend(end);
      if (undo.isPresent() || (cut.isEmpty() && file.isFree())) {
        all.intents().add(file.stored.next(inode, WriteBack.FEW_BYTES));
      }
      file.dirtyData = 0;
    }
    return all;
  }

  private void onWritten(Set<Slot> taken, List<Covered> files) {
    lastWritten++;
    files.forEach(file -> file.stored.onWritten());
    taken.stream()
        .filter(slot -> slot.changedIn == lastWritten && slot.isCurrent())
        .forEach(clean::add);
  }

  /** Null if the block is not here. It begins no read. */
  Content peek(long block) {
    Covered covered = byLock.get(Layout.lockOf(block));
    Slot slot = covered == null ? null : covered.slots.get(block);
    return slot == null ? null : slot.content;
  }

  /** The cached blocks of a dirty lock, by their numbers. */
  SortedMap<Long, Content> under(long lock, boolean onlyDirty) {
    SortedMap<Long, Content> blocks = new TreeMap<>();
    byLock.get(lock).slots.values().stream()
        .filter(slot -> slot.content != null && (!onlyDirty || slot.changedIn > lastWritten))
        .forEach(slot -> blocks.put(slot.block, slot.content));
    return blocks;
  }

  /** Of a dirty file: beyond this, what is not cached is zeros. */
  long storedLength(long lock) {
    return byLock.get(lock).stored.valid();
  }

  /** Lets go of all blocks, though open files still refer to their mount. */
  void discard() {
    byLock.clear();
    clean.clear();
    dirty.clear();
  }

  public void observe(long version) {
    highestVersion = Math.max(highestVersion, version);
  }

  long highestVersion() {
    return highestVersion;
  }

  long bytes() {
    return bytes;
  }

  /** Of the blocks that no write-back has taken yet. */
  long dirtyBytes() {
    return dirtyBytes;
  }

  /** The part of {@link #dirtyBytes} that is data for the log. */
  long loggedBytes() {
    return loggedBytes;
  }
}
