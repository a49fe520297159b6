package dev.troupe.journal.rocks;

import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.Streams;
import dev.troupe.journal.stream.TableKeys;
import dev.troupe.journal.wal.Recovery;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/**
 * What has been durable for a while, in order of persistence id and sequence number, in RocksDB.
 *
 * <p>It has no log of its own: what it holds only in memory is in our write-ahead files, which are
 * dropped only after {@link #flush}. With the operations of frames it stores the last one's number,
 * in the same atomic batch, and all column families are flushed together; so after a crash the
 * tables say exactly up to which frame they are complete.
 *
 * <p>One thread applies, another one deletes early; any thread may read. RocksDB must not be
 * touched after it was closed, so its closing waits for readers.
 *
 * <p>No call waits without a limit: {@link #apply} and {@link #flush} fail after {@link
 * Limits#call}, {@link #close} returns after {@link Limits#close}, and after its begin everything
 * else fails at once.
 */
public final class Tables implements Recovery.Target {
  /** The format of an opened folder: the cluster version that a program needs to open it. */
  public static final long OLDEST_FORMAT = 6;

  public static final long NEWEST_FORMAT = 7;

  /**
   * How long to wait for RocksDB.
   *
   * @param call for a write or flush. Beyond what the slowest disk needs for one compaction, which
   *     may hold a write up: what is given up here is tried from its beginning after reopening
   * @param close for its threads to end what they do; they look often, but not within one file
   *     operation
   */
  public record Limits(Duration call, Duration close) {
    public static final Limits DEFAULT = new Limits(Duration.ofMinutes(5), Duration.ofSeconds(20));
  }

  private final Path folder;
  private final Limits limits;
  private final CallWatch watch;
  private final TablesOptions options;
  private final RocksDB database;
  private final ColumnFamilyHandle meta;
  private final ColumnFamilyHandle events;
  private final ColumnFamilyHandle heads;
  private final ReentrantReadWriteLock guard = new ReentrantReadWriteLock();
  private final Garbage garbage = new Garbage();
  private final AtomicBoolean closing = new AtomicBoolean();
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean compacts;

  private Tables(
      Path folder,
      Limits limits,
      TablesOptions options,
      RocksDB database,
      List<ColumnFamilyHandle> handles,
      boolean compacts) {
    this.folder = folder;
    this.limits = limits;
    this.watch = new CallWatch(limits.call(), this::endWhatWaits);
    this.options = options;
    this.compacts = compacts;
    this.database = database;
    this.meta = handles.get(0);
    this.events = handles.get(1);
    this.heads = handles.get(2);
  }

  /**
   * Opens the tables in {@code folder}, which exists; refuses them if files are damaged or gone.
   *
   * @param usableBytes room on the disk, see {@link #compactIfRoom}
   * @param create whether new tables may be made, which deletes all table files in the folder
   */
  public static Tables open(
      Path folder, long writeBufferBytes, long usableBytes, Limits limits, boolean create) {
    TablesOptions options = new TablesOptions(folder, writeBufferBytes, create);
    boolean compacts = CompactionRoom.isIn(usableBytes, folder, options.fileBytes());
    options.large.setDisableAutoCompactions(!compacts);
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try {
      RocksDB database =
          RocksDB.open(options.database, folder.toString(), options.families(), handles);
      return new Tables(folder, limits, options, database, handles, compacts);
    } catch (RocksDBException e) {
      options.close();
      throw TablesFailure.of(folder, e);
    }
  }

  /** Opens the tables without changing a file; damage that has no other place is the manifest's. */
  public static Tables openReadOnly(Path folder, Path manifest) {
    TablesOptions options = new TablesOptions(folder, TablesOptions.SMALL_BUFFER, false);
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try {
      RocksDB database =
          RocksDB.openReadOnly(options.database, folder.toString(), options.families(), handles);
      return new Tables(folder, Limits.DEFAULT, options, database, handles, false);
    } catch (RocksDBException e) {
      options.close();
      throw TablesFailure.ofReadOnlyOpening(folder, manifest, e);
    }
  }

  /** Refuses table files that are missing or of another size; RocksDB opens only some at first. */
  public void checkFiles() {
    guarded(database::getLiveFilesMetaData).forEach(file -> TablesFailure.checkSize(folder, file));
  }

  @Override
  public long applied() {
    return guarded(() -> TableKeys.number(database.get(meta, TableKeys.APPLIED)));
  }

  @Override
  public void apply(List<Operation> operations, long frame) {
    apply(operations, TableKeys.APPLIED, frame);
  }

  /** Applies operations and sets one number about the tables, in one atomic batch. */
  private void apply(List<Operation> operations, byte[] metaKey, long number) {
    change(
        operations,
        batch -> {
          batch.put(meta, metaKey, TableKeys.number(number));
          write(batch);
        });
  }

  /** The number of the format. */
  public long format() {
    return Math.max(1, guarded(() -> TableKeys.number(database.get(meta, TableKeys.FORMAT))));
  }

  /** Shuts out the programs that do not know this format. */
  public void raiseFormat(long format) {
    if (format() < format) {
      apply(List.of(), TableKeys.FORMAT, format);
      flush();
    }
  }

  /** Reads all that a recovery into these tables would read, and writes nothing. */
  public Recovery.Target rehearsal() {
    return new Recovery.Target() {
      @Override
      public long applied() {
        return Tables.this.applied();
      }

      @Override
      public void apply(List<Operation> operations, long frame) {
        change(deletes(operations), batch -> {});
      }

      @Override
      public void flush() {}
    };
  }

  private interface Finish {
    void with(WriteBatch batch) throws RocksDBException;
  }

  /** One at a time: an early delete and a settled one both read and raise the same row. */
  private synchronized void change(List<Operation> operations, Finish finish) {
    guarded(
        () -> {
          try (TablesBatch change = new TablesBatch(database, events, heads, garbage)) {
            change.add(operations);
            finish.with(change.batch);
          }
          return null;
        });
  }

  private static List<Operation> deletes(List<Operation> operations) {
    return operations.stream().filter(Operation.Delete.class::isInstance).toList();
  }

  private void write(WriteBatch batch) throws RocksDBException {
    watch.watched(
        () -> {
          database.write(options.write, batch);
          return null;
        });
  }

  /**
   * Deletes at once what the tables hold of these events, before the frame that says so is applied:
   * its turn comes later, and then finds it done.
   */
  public void deleteEarly(List<Operation> operations) {
    change(
        deletes(operations),
        batch -> {
          if (batch.count() > 0) {
            write(batch);
          }
        });
  }

  /** The highest sequence number ever stored for the id, deleted or not; 0 if none was. */
  public long highest(byte[] id) {
    return guarded(() -> TableKeys.number(database.get(heads, TableKeys.highest(id))));
  }

  /** Up to where the events of the id are deleted. */
  public long deleted(byte[] id) {
    return guarded(() -> TableKeys.number(database.get(heads, TableKeys.deleted(id))));
  }

  /** The first persistence ids from this one on, in the order of their bytes. */
  public List<byte[]> persistenceIds(byte[] from, int most) {
    return guarded(
        () -> {
          List<byte[]> ids = new ArrayList<>();
          try (Slice upper = new Slice(TableKeys.highest(Streams.ids()));
              ReadOptions read = new ReadOptions().setIterateUpperBound(upper);
              RocksIterator at = database.newIterator(heads, read)) {
            for (at.seek(TableKeys.highest(from)); at.isValid() && ids.size() < most; at.next()) {
              ids.add(TableKeys.idOf(at.key()));
            }
            at.status();
          }
          return ids;
        });
  }

  /**
   * The next events of an id in order, at most {@code maxEvents} and no more once {@code maxBytes}
   * are reached (but at least one). Empty if there are none in the bounds.
   */
  public List<StoredEvent> read(byte[] id, long from, long to, int maxEvents, long maxBytes) {
    return guarded(
        () -> {
          // Not only the range tombstone says what is deleted: it may have gone with a dropped
          // file while an older table still holds the event.
          long first = Math.max(Math.max(from, 0), deleted(id) + 1);
          if (first > to) {
            return List.of();
          }
          byte[] end = TableKeys.event(id, to == Long.MAX_VALUE ? to : to + 1);
          try (Slice upper = new Slice(end);
              ReadOptions read = new ReadOptions().setIterateUpperBound(upper).setFillCache(false);
              RocksIterator at = database.newIterator(events, read)) {
            return collect(at, TableKeys.event(id, first), maxEvents, maxBytes);
          }
        });
  }

  private static List<StoredEvent> collect(
      RocksIterator at, byte[] first, int maxEvents, long maxBytes) throws RocksDBException {
    List<StoredEvent> found = new ArrayList<>();
    long bytes = 0;
    for (at.seek(first); at.isValid() && found.size() < maxEvents && bytes < maxBytes; at.next()) {
      byte[] event = at.value();
      found.add(new StoredEvent(TableKeys.sequenceOf(at.key()), event));
      bytes += event.length;
    }
    at.status(); // throws if the iterator stopped because of damage and not at the end
    return found;
  }

  @Override
  public void flush() {
    guarded(
        () -> {
          watch.watched(
              () -> {
                database.flush(options.flush, List.of(meta, events, heads));
                return null;
              });
          return null;
        });
  }

  /** An estimate of the bytes that deleted events still occupy. */
  public long garbageBytes() {
    return garbage.bytes();
  }

  /**
   * Gives the space of deleted events back: first whole files, which needs no room at all; then
   * compaction, which rewrites what is alive, if that is not more than what is deleted.
   */
  public void reclaim() {
    guarded(
        () -> {
          boolean compactAlso = garbage.bytes() >= fileBytes() / 2;
          List<byte[]> ranges = compactAlso ? garbage.take() : garbage.ranges();
          if (!ranges.isEmpty()) {
            database.deleteFilesInRanges(events, ranges, false);
          }
          if (!compactAlso) {
            return null;
          }
          try (CompactRangeOptions compact =
              new CompactRangeOptions()
                  .setExclusiveManualCompaction(false)
                  .setBottommostLevelCompaction(
                      CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)) {
            database.compactRange(events, null, null, compact);
          }
          return null;
        });
  }

  /**
   * Lets RocksDB compact the events by itself only while the disk has room for that. One that finds
   * none fills the disk for a moment, and nothing is flushed after it until the tables are opened
   * again. Called by one thread.
   */
  public void compactIfRoom(long usableBytes) {
    boolean room = CompactionRoom.isIn(usableBytes, folder, options.fileBytes());
    if (room == compacts) {
      return;
    }
    guarded(
        () -> {
          database.setOptions(
              events,
              MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!room).build());
          return null;
        });
    compacts = room;
    JournalLog.compacts(folder, room, usableBytes);
  }

  /** Bytes of the table files that are in use. */
  long fileBytes() {
    return Long.parseLong(property("rocksdb.live-sst-files-size"));
  }

  /** What RocksDB says about the tables of events. */
  String property(String name) {
    return guarded(() -> database.getProperty(events, name));
  }

  /** For tests: RocksDB itself. */
  RocksDB rocksDb() {
    return database;
  }

  /**
   * Drops what was not flushed and closes. Idempotent.
   *
   * @return whether RocksDB let go of the files. If it did not in time, it still tries to, and
   *     {@link #isClosed} says when it has; until then nobody else may open them
   */
  public boolean close() {
    if (closing.compareAndSet(false, true)) {
      watch.close();
      Thread thread = new Thread(this::closeNow, "troupe-journal-closing");
      thread.setDaemon(true);
      thread.start();
    }
    try {
      return closed.await(limits.close().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void closeNow() {
    database.cancelAllBackgroundWork(false); // this ends calls that wait, for instance for a flush
    guard.writeLock().lock();
    try {
      meta.close();
      events.close();
      heads.close();
      database.close();
      options.close();
      closed.countDown();
    } finally {
      guard.writeLock().unlock();
    }
  }

  /** Whether RocksDB let go of the files. */
  public boolean isClosed() {
    return closed.getCount() == 0;
  }

  private void endWhatWaits() {
    JournalLog.callOverdue(folder, limits.call());
    if (guard.readLock().tryLock()) { // else it is being closed, which ends it as well
      try {
        if (!closing.get()) {
          database.cancelAllBackgroundWork(false);
        }
      } finally {
        guard.readLock().unlock();
      }
    }
  }

  private <T> T guarded(CallWatch.Call<T> work) {
    // Never waits: a closing that waits for a reader must not hold others up behind it.
    if (!guard.readLock().tryLock()) {
      throw wasClosed();
    }
    try {
      if (closing.get()) {
        throw wasClosed();
      }
      return work.run();
    } catch (RocksDBException e) {
      throw watch.isOverdue() ? overdue(e) : TablesFailure.of(folder, e);
    } finally {
      guard.readLock().unlock();
    }
  }

  private JournalUnavailableException wasClosed() {
    return new JournalUnavailableException("the tables in " + folder + " were closed");
  }

  private JournalUnavailableException overdue(RocksDBException failure) {
    return new JournalUnavailableException(
        "RocksDB did not end a call on " + folder + " within " + limits.call(), failure);
  }
}
