package dev.troupe.journal.rocks;

import dev.troupe.journal.budget.DiskAccount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.DbPath;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/**
 * Sorted bytes in a RocksDB beside the journal, for a system that merges its events into them. Any
 * thread may call, and any call may throw {@link UncheckedIOException}. RocksDB locks the folder
 * against a second opener.
 */
public abstract class RocksRows {
  protected final WriteOptions unlogged;
  protected final WriteOptions logged;
  protected final WriteOptions synced;

  private final Path folder;
  private final long keptFree;
  private volatile DiskAccount account;
  private final LRUCache cache;
  private final BloomFilter filter;
  private final Options options;
  private final RocksDB database;
  private final SyncedLengths syncedLengths;

  /** A call into a closed RocksDB would end the JVM. */
  private final StampedLock closing = new StampedLock();

  private boolean closed;

  /** Something to ask of the open database. */
  protected interface Work<T> {
    T run(RocksDB database) throws RocksDBException;
  }

  /** The same without a result. */
  protected interface Action {
    void run(RocksDB database) throws RocksDBException;
  }

  protected RocksRows(
      Path folder,
      long cacheBytes,
      long writeBufferBytes,
      long keptFree,
      UnaryOperator<Options> ownOptions) {
    try {
      NativeLibrary.load(Files.createDirectories(folder));
    } catch (IOException e) {
      throw failure(folder, e);
    }
    this.folder = folder;
    this.keptFree = keptFree;
    unlogged = new WriteOptions().setDisableWAL(true);
    logged = new WriteOptions();
    synced = new WriteOptions().setSync(true);
    cache = new LRUCache(cacheBytes);
    filter = new BloomFilter();
    options =
        ownOptions
            .apply(usualOptions(folder))
            .setCreateIfMissing(true)
            // By default RocksDB silently drops all that follows a damaged place in its log.
            .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
            .setWriteBufferSize(writeBufferBytes)
            .setMaxWriteBufferNumber(3)
            .setBytesPerSync(1 << 20) // else a sync of the journal waits for a whole table
            .setWalBytesPerSync(1 << 20)
            .setMaxCompactionBytes(Math.max(keptFree / 2, 64 << 20)) // it needs as much space
            .setMaxOpenFiles(512)
            .setTableFormatConfig(
                new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
    try {
      RocksRecovery.dropUnsynced(folder, () -> checkTables(folder));
      database = RocksDB.open(options, folder.toString());
    } catch (RocksDBException | IOException e) {
      closeOptions();
      throw failure(folder, e);
    }
    syncedLengths = new SyncedLengths(folder);
    try {
      syncedLengths.sync();
    } catch (IOException e) {
      close();
      throw failure(folder, e);
    }
  }

  /** What each RocksDB beside the journal has: it keeps short logs, and fails on a full disk. */
  public static Options usualOptions(Path folder) {
    return new Options()
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setAllowFAllocate(false)
        .setMaxBgErrorResumeCount(0)
        // With a path of its own RocksDB fails on a full disk, and does not wait for space.
        .setCfPaths(List.of(new DbPath(folder, Long.MAX_VALUE)))
        .setStatsDumpPeriodSec(0)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(1 << 20)
        .setKeepLogFileNum(2);
  }

  /** Opened for writing, RocksDB would delete the tables that its MANIFEST does not name. */
  private static Void checkTables(Path folder) throws IOException {
    try (Options opensAllTables = new Options().setMaxOpenFiles(-1)) {
      RocksDB.openReadOnly(opensAllTables, folder.toString()).close();
      return null;
    } catch (RocksDBException e) {
      throw new IOException("the MANIFEST file is damaged: " + e.getMessage(), e);
    }
  }

  /**
   * Follows each sync or flush that a caller relies on. A start then refuses a bad record among the
   * earlier writes, and takes one among the later writes for the work of a power failure.
   */
  protected final void recordSync() {
    run(
        open -> {
          try {
            syncedLengths.sync();
          } catch (IOException e) {
            throw failure(folder, e);
          }
        });
  }

  /** Visits the keys from one to below another, in order, while the visitor says true. */
  public final void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
    run(rows -> scan(rows, from, to, false, visitor));
  }

  /** The same in any database. */
  public static void scan(
      RocksDB database,
      byte[] from,
      byte[] to,
      boolean fillCache,
      BiPredicate<byte[], byte[]> visitor)
      throws RocksDBException {
    try (Slice upper = new Slice(to);
        ReadOptions read = new ReadOptions().setIterateUpperBound(upper).setFillCache(fillCache);
        RocksIterator at = database.newIterator(read)) {
      at.seek(from);
      while (at.isValid() && visitor.test(at.key(), at.value())) {
        at.next();
      }
      at.status();
    }
  }

  /** Files that lie within the range go at once, so that a full disk gets space. */
  protected final void deleteRange(byte[] from, byte[] to, WriteOptions how) {
    run(
        rows -> {
          rows.deleteRange(how, from, to);
          rows.deleteFilesInRanges(rows.getDefaultColumnFamily(), List.of(from, to), false);
        });
  }

  /** Holds the store to a node's budget. Without one it grows until the disk is full. */
  public final void keepWithin(DiskAccount budget) {
    account = budget;
  }

  /** Whether it may grow. */
  public final boolean hasSpace() {
    return account == null || account.measure() > 0;
  }

  protected final boolean hasSpaceToCompact() {
    return hasSpace() || account.spaceToShrink() >= Math.min(account.usedBytes(), keptFree / 4);
  }

  /** Waits for the calls that are under way; later ones fail. */
  public final void close() {
    if (closed) {
      return;
    }
    database.cancelAllBackgroundWork(false); // ends a flush or a compaction that a call waits for
    long stamp = closing.writeLock();
    try {
      closed = true;
      database.close();
      closeOptions();
    } finally {
      closing.unlockWrite(stamp);
    }
  }

  private void closeOptions() {
    options.close();
    unlogged.close();
    logged.close();
    synced.close();
    filter.close();
    cache.close();
  }

  protected final void run(Action action) {
    call(
        rows -> {
          action.run(rows);
          return null;
        });
  }

  protected final <T> T call(Work<T> work) {
    long stamp = closing.readLock();
    try {
      if (closed) {
        throw failure(folder, new IOException("the store is closed"));
      }
      return work.run(database);
    } catch (RocksDBException e) {
      throw failure(folder, e);
    } finally {
      closing.unlockRead(stamp);
    }
  }

  private static UncheckedIOException failure(Path folder, Exception cause) {
    return new UncheckedIOException(folder + ": " + cause.getMessage(), new IOException(cause));
  }
}
