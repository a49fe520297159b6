package dev.troupe.aurora.engine;

import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.scratch.Scratch;
import dev.troupe.aurora.volume.Change;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.Volume.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * The database's file at one snapshot of the volume, with what a transaction has written to it. The
 * file is cut into blocks of the volume's page size, whatever size SQLite's own pages have.
 */
public final class VolumeFile implements DatabaseFile {
  private static final int CHANGE_COUNTER = 24;
  private static final int SCHEMA_COOKIE = 40;
  private static final int READ_AHEAD = 32;
  private static final int ERASED_AT_ONCE = 4096;
  private static final int REPORTED_EVERY = 256;

  /** What a block may count as redo, with its record's header. */
  private static final int LARGEST_CHANGE = PAGE_BYTES + 128;

  private static final int ERASURE = Change.erase(0).bytes();
  private static final int SHADOWED_AT_ONCE = 512;

  private final long maxRedoBytes;
  private final Scratch scratch;
  private final DirtyBlocks dirty;
  private final Map<Long, byte[]> maps = new HashMap<>();
  private final List<Change> spare = new ArrayList<>();
  private Snapshot snapshot;
  private Superblock stored;
  private volatile Superblock current;
  private long lastBlock;
  private long askedBelow;

  VolumeFile(long maxRedoBytes, Scratch scratch) {
    this.maxRedoBytes = maxRedoBytes;
    this.scratch = scratch;
    this.dirty = new DirtyBlocks(scratch, maxRedoBytes / LARGEST_CHANGE);
  }

  @Override
  public Scratch scratch() {
    return scratch;
  }

  /** Drops what was written, and shows this snapshot. */
  void moveTo(Snapshot next) {
    discard();
    snapshot = next;
    maps.clear();
    askedBelow = 0;
    stored = Superblock.of(fetch(Superblock.PAGE));
    current = stored;
  }

  boolean isDirty() {
    return dirty.count() > 0;
  }

  /** The size of the blocks that the transaction has written. */
  public long changedBytes() {
    return dirty.count() * PAGE_BYTES;
  }

  /** Whether what was written may be too much for one mini-transaction. */
  public boolean isLarge() {
    if (!isDirty()) {
      return false;
    }
    long cutOff = Math.max(0, Superblock.blocks(stored.size()) - Superblock.blocks(size()));
    return (dirty.count() + 1) * LARGEST_CHANGE + cutOff * ERASURE > maxRedoBytes;
  }

  boolean hasGrown() {
    return current.size() + current.spareSize() > stored.size() + stored.spareSize();
  }

  void discard() {
    dirty.clear();
    spare.clear();
    current = stored;
  }

  /** Differs between any two durable states whose schemas differ. */
  long schemaVersion() {
    int cookie = size() == 0 ? 0 : ByteBuffer.wrap(block(0)).getInt(SCHEMA_COOKIE);
    return (current.imports() << 32) | Integer.toUnsignedLong(cookie);
  }

  @Override
  public long size() {
    return current.size();
  }

  @Override
  public void read(long position, byte[] into, int length) {
    for (int done = 0; done < length; ) {
      int offset = (int) ((position + done) % PAGE_BYTES);
      int count = Math.min(length - done, PAGE_BYTES - offset);
      System.arraycopy(block((position + done) / PAGE_BYTES), offset, into, done, count);
      done += count;
    }
  }

  @Override
  public void write(long position, byte[] bytes) {
    for (int done = 0; done < bytes.length; ) {
      long number = (position + done) / PAGE_BYTES;
      int offset = (int) ((position + done) % PAGE_BYTES);
      int count = Math.min(bytes.length - done, PAGE_BYTES - offset);
      byte[] block = count == PAGE_BYTES && bytes.length == count ? bytes : copyOf(number, count);
      System.arraycopy(bytes, done, block, offset, count);
      dirty.put(number, block);
      done += count;
    }
    if (position + bytes.length > size()) {
      current = current.withSize(position + bytes.length);
    }
    if (dirty.count() % REPORTED_EVERY == 0 && snapshot instanceof Transaction transaction) {
      transaction.hasChanged(changedBytes());
    }
  }

  private byte[] copyOf(long number, int overwritten) {
    return overwritten == PAGE_BYTES ? new byte[PAGE_BYTES] : block(number).clone();
  }

  @Override
  public void truncate(long size) {
    dirty.removeFrom(Superblock.blocks(size));
    current = current.withSize(size);
  }

  private byte[] block(long number) {
    byte[] written = dirty.get(number);
    if (written != null) {
      return written;
    }
    long blocks = Superblock.blocks(stored.size());
    if (number >= blocks) {
      return new byte[PAGE_BYTES];
    }
    CompletableFuture<byte[]> read = snapshot.read(page(number)).toCompletableFuture();
    if (!read.isDone() && number == lastBlock + 1) { // a scan, which would wait for each page
      readAhead(number + 1, Math.min(blocks, number + READ_AHEAD));
    }
    lastBlock = number;
    return await(read);
  }

  private void readAhead(long from, long below) {
    long first = from < askedBelow && askedBelow <= below ? askedBelow : from;
    for (long number = first; number < below; number++) {
      snapshot.read(page(number));
    }
    askedBelow = below;
  }

  private long page(long block) {
    return stored.locate(block, map -> maps.computeIfAbsent(map, this::fetch));
  }

  private byte[] fetch(long page) {
    return await(snapshot.read(page).toCompletableFuture());
  }

  private static <T> T await(CompletableFuture<T> read) {
    try {
      return read.get();
    } catch (ExecutionException e) {
      throw new Failure(
          new SqlException(
              Reason.UNAVAILABLE, "a page could not be read: " + e.getCause().getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The commit of a large transaction, or of the first one after an interrupted large one. */
  Optional<ShadowCommit> shadowCommit() {
    if (!(isLarge() || stored.stale() > 0) || !hasCommitted()) {
      return Optional.empty();
    }
    BitSet blocks = new BitSet();
    dirty.numbers().forEach(number -> blocks.set(Math.toIntExact(number)));
    ShadowCommit.Writes writes = new ShadowCommit.Writes(blocks, dirty::get, size());
    int atOnce = (int) Math.min(SHADOWED_AT_ONCE, maxRedoBytes / LARGEST_CHANGE);
    return Optional.of(
        await(ShadowCommit.begin(snapshot, stored, writes, atOnce).toCompletableFuture()));
  }

  /** Each commit of SQLite raises the change counter. */
  private boolean hasCommitted() {
    byte[] header = dirty.get(0);
    return header != null && size() > 0 && (stored.size() == 0 || counterDiffers(header));
  }

  /** The redo of what was written (§3.2). */
  List<Change> changes() {
    List<Change> changes = new ArrayList<>(spare);
    if (hasCommitted()) {
      long blocks = Superblock.blocks(stored.size());
      for (long number : dirty.numbers().toArray()) {
        long page = page(number);
        byte[] block = dirty.get(number);
        changes.add(
            number < blocks
                ? Change.between(page, fetch(page), block)
                : Change.replace(page, block));
      }
      changes.removeIf(Change::isEmpty);
      for (long number = Superblock.blocks(size()); number < blocks; number++) {
        changes.add(Change.erase(page(number)));
      }
    }
    if (!current.equals(stored)) {
      changes.add(Change.between(Superblock.PAGE, stored.toPage(), current.toPage()));
    }
    return changes;
  }

  /** False if an import has swapped the file under SQLite. */
  boolean holdsOnlySql() {
    return current.imports() == stored.imports();
  }

  private boolean counterDiffers(byte[] header) {
    return ByteBuffer.wrap(header).getInt(CHANGE_COUNTER)
        != ByteBuffer.wrap(fetch(page(0))).getInt(CHANGE_COUNTER);
  }

  /** Takes the spare area for an import. An import that had it fails at its next step. */
  public void claimSpare(long importer) {
    current = current.withSpare(current.spareSize(), importer);
  }

  /** Frees a part of the spare area, and returns the bytes that are left. */
  public long eraseSpare(long importer) {
    checkOwner(importer);
    Superblock area = current.swapped();
    long end = Math.max(Superblock.blocks(area.size()), area.mapped());
    long first = Math.max(0, end - ERASED_AT_ONCE);
    for (long number = first; number < end; number++) {
      spare.add(Change.erase(area.page(number, false)));
      if (number < area.mapped()) {
        spare.add(Change.erase(area.page(number, true)));
      }
    }
    for (long map = Superblock.maps(first); map < Superblock.maps(area.mapped()); map++) {
      spare.add(Change.erase(area.sideMap(map)));
      spare.add(Change.erase(area.staleMap(map)));
    }
    current = current.withSpareErasedFrom(first);
    return first * PAGE_BYTES;
  }

  /** Puts the next piece of a file into the spare area. It begins at a block's start. */
  public void fillSpare(long importer, long position, byte[] piece) {
    checkOwner(importer);
    checkFilled(position <= current.spareSize());
    for (int at = 0; at < piece.length; at += PAGE_BYTES) {
      long page = current.swapped().page((position + at) / PAGE_BYTES, false);
      spare.add(Change.replace(page, Arrays.copyOfRange(piece, at, at + PAGE_BYTES)));
    }
    current = current.withSpare(position + piece.length, importer);
  }

  /** Makes the spare area the file. */
  public void swap(long importer, long size) {
    checkOwner(importer);
    checkFilled(size == current.spareSize());
    current = current.swapped();
  }

  /** A step that its client has given up and repeated may still run, out of its order. */
  private static void checkFilled(boolean withoutGap) {
    if (!withoutGap) {
      throw new SqlException(Reason.UNAVAILABLE, "the import has lost a piece; begin it again");
    }
  }

  private void checkOwner(long importer) {
    if (current.importer() != importer) {
      throw new SqlException(Reason.CONFLICT, "another import has begun, and replaces this one");
    }
  }

  /** Leaves SQLite in the middle of a call, so that its instance must be dropped. */
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    Failure(SqlException cause) {
      super(null, cause, false, false);
    }
  }
}
