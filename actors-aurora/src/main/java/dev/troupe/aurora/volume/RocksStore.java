package dev.troupe.aurora.volume;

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
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/** The store in RocksDB. */
final class RocksStore implements Store {
  private interface Work<T> {
    T run() throws RocksDBException;
  }

  private final Path folder;
  private final long keptFree;
  private final LRUCache cache;
  private final BloomFilter filter = new BloomFilter();
  private final WriteOptions logged = new WriteOptions();
  private final Options options;
  private final RocksDB database;

  /** A call into a closed RocksDB would end the JVM, and merges run on threads of their own. */
  private final StampedLock closing = new StampedLock();

  private boolean closed;

  private RocksStore(Path folder, VolumeSettings settings) throws RocksDBException {
    this.folder = folder;
    keptFree = settings.keptFree();
    cache = new LRUCache(settings.storeCacheBytes());
    options =
        new Options()
            .setCreateIfMissing(true)
            // By default RocksDB silently drops all that follows a damaged place in its log.
            .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
            .setWriteBufferSize(settings.writeBufferBytes())
            .setMaxWriteBufferNumber(3)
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

  static Store open(Path folder, VolumeSettings settings) {
    try {
      NativeLibrary.load(Files.createDirectories(folder));
      return new RocksStore(folder, settings);
    } catch (IOException | RocksDBException e) {
      throw failure(folder, e);
    }
  }

  @Override
  public byte[] get(byte[] key) {
    return call(
        () -> {
          try {
            return database.get(key);
          } catch (RocksDBException e) {
            if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption) {
              return new byte[0];
            }
            throw e;
          }
        });
  }

  /** The sync comes apart from the write, so that other writes do not queue behind it. */
  @Override
  public void put(byte[] key, byte[] value, boolean sync) {
    call(
        () -> {
          database.put(logged, key, value);
          if (sync) {
            database.syncWal();
          }
          return null;
        });
  }

  /** Files that lie within the range go at once, so that a full disk gets room. */
  @Override
  public void clear(byte[] from, byte[] to) {
    call(
        () -> {
          database.deleteRange(logged, from, to);
          database.deleteFilesInRanges(database.getDefaultColumnFamily(), List.of(from, to), false);
          return null;
        });
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
    call(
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
          return null;
        });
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
    database.cancelAllBackgroundWork(false); // ends a write that waits for a compaction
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
    logged.close();
    filter.close();
    cache.close();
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
