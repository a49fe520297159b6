package dev.troupe.craq;

import dev.troupe.craq.Store.Durability;
import dev.troupe.craq.Store.Row;
import dev.troupe.journal.NativeLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiPredicate;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.DbPath;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** The store in RocksDB. Ordinary writes skip its log, because the journal has them. */
final class RocksStore implements Store {
  private interface Work<T> {
    T run() throws RocksDBException;
  }

  private interface Action {
    void run() throws RocksDBException;
  }

  private final Path folder;
  private final long keptFree;
  private final LRUCache cache;
  private final BloomFilter filter = new BloomFilter();
  private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
  private final WriteOptions logged = new WriteOptions();
  private final WriteOptions synced = new WriteOptions().setSync(true);
  private final Options options;
  private final RocksDB database;

  /** A call into a closed RocksDB would end the JVM, and clients read on their own threads. */
  private final StampedLock closing = new StampedLock();

  private boolean closed;

  private RocksStore(Path folder, CraqSettings settings) throws RocksDBException {
    this.folder = folder;
    keptFree = settings.keptFree();
    cache = new LRUCache(settings.cacheBytes());
    options =
        new Options()
            .setCreateIfMissing(true)
            .setAvoidFlushDuringShutdown(true)
            // By default RocksDB silently drops all that follows a damaged place in its log.
            .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
            .setWriteBufferSize(settings.writeBufferBytes())
            .setMaxWriteBufferNumber(3)
            .setMemtablePrefixBloomSizeRatio(0.02)
            .setMemtableWholeKeyFiltering(true)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setBytesPerSync(1 << 20) // else a sync of the journal waits for a whole table
            .setWalBytesPerSync(1 << 20)
            .setMaxCompactionBytes(Math.max(keptFree / 2, 64 << 20)) // it needs as much room
            .setMaxOpenFiles(512)
            .setAllowFAllocate(false)
            .setMaxBgErrorResumeCount(0)
            // With a path of its own RocksDB fails on a full disk, and does not wait for room.
            .setCfPaths(List.of(new DbPath(folder, Long.MAX_VALUE)))
            .setStatsDumpPeriodSec(0)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxLogFileSize(1 << 20)
            .setKeepLogFileNum(2)
            .setTableFormatConfig(
                new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
    try {
      database = RocksDB.open(options, folder.toString());
    } catch (RocksDBException e) {
      closeOptions();
      throw e;
    }
  }

  /** RocksDB locks the folder against a second opener. */
  static Store open(Path folder, CraqSettings settings) {
    try {
      NativeLibrary.load(Files.createDirectories(folder));
      return new RocksStore(folder, settings);
    } catch (IOException | RocksDBException e) {
      throw failure(folder, e);
    }
  }

  @Override
  public byte[] get(byte[] key) {
    return call(() -> database.get(key));
  }

  @Override
  public void write(List<Row> rows, Durability durability) {
    if (rows.size() == 1 && rows.get(0).value() != null) { // a batch costs three more native calls
      run(() -> database.put(with(durability), rows.get(0).key(), rows.get(0).value()));
    } else if (!rows.isEmpty()) {
      run(() -> writeBatch(rows, durability));
    }
  }

  private void writeBatch(List<Row> rows, Durability durability) throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      for (Row row : rows) {
        if (row.value() == null) {
          batch.delete(row.key());
        } else {
          batch.put(row.key(), row.value());
        }
      }
      database.write(with(durability), batch);
    }
  }

  /** Files that lie within the range go at once, so that a full disk gets room. */
  @Override
  public void clear(byte[] from, byte[] to, Durability durability) {
    run(
        () -> {
          database.deleteRange(with(durability), from, to);
          database.deleteFilesInRanges(database.getDefaultColumnFamily(), List.of(from, to), false);
        });
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
    run(
        () -> {
          try (Slice upper = new Slice(to);
              ReadOptions read = new ReadOptions().setIterateUpperBound(upper).setFillCache(false);
              RocksIterator at = database.newIterator(read)) {
            at.seek(from);
            while (at.isValid() && visitor.test(at.key(), at.value())) {
              at.next();
            }
            at.status();
          }
        });
  }

  @Override
  public void flush() {
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
      run(() -> database.flush(flush));
    }
  }

  /** A compaction that ran out of room would stop the store, and with it the reads. */
  @Override
  public void compact() {
    if (folder.toFile().getUsableSpace() >= keptFree / 2) {
      run(database::compactRange);
    }
  }

  @Override
  public boolean hasRoom() {
    return folder.toFile().getUsableSpace() >= keptFree;
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    database.cancelAllBackgroundWork(false); // ends a flush or a compaction that holds the lock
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

  private WriteOptions with(Durability durability) {
    return switch (durability) {
      case UNLOGGED -> unlogged;
      case LOGGED -> logged;
      case SYNCED -> synced;
    };
  }

  private void run(Action action) {
    call(
        () -> {
          action.run();
          return null;
        });
  }

  private <T> T call(Work<T> work) {
    long stamp = closing.readLock();
    try {
      if (closed) {
        throw failure(folder, new IOException("the store is closed"));
      }
      return work.run();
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
