package dev.troupe.replicated.machine;

import dev.troupe.journal.Disk;
import dev.troupe.journal.rocks.RocksRows;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiPredicate;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Checkpoint;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** RocksDB without a log of its own: Raft's log has all that came after the last checkpoint. */
public final class RocksStore implements KeyValueStore {
  private static final long WRITE_BUFFER = 16L << 20;
  private static final long BATCH_BYTES = 256L << 10;
  private static final long BLOCK_CACHE = 16L << 20;

  private final Path folder;
  private final LRUCache cache = new LRUCache(BLOCK_CACHE, 1);
  private final BloomFilter filter = new BloomFilter();
  private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);

  /** One call of RocksDB for many rows. It is written before anything is read. */
  private final WriteBatch pending = new WriteBatch();

  private long pendingBytes;
  private final Options options;
  private final RocksDB database;

  public RocksStore(Path folder) throws IOException {
    this.folder = folder;
    options =
        RocksRows.usualOptions(folder)
            .setCreateIfMissing(Disk.real().list(folder).isEmpty())
            .setAvoidFlushDuringShutdown(true)
            .setWriteBufferSize(WRITE_BUFFER)
            .setMaxWriteBufferNumber(3)
            .setTargetFileSizeBase(2 * WRITE_BUFFER)
            // Each checkpoint flushes a small table, and every fourth rewrites the first level.
            .setMaxBytesForLevelBase(2 * WRITE_BUFFER)
            .setBytesPerSync(1 << 20) // else a sync of Raft's log waits for a whole table
            .setMaxManifestFileSize(1 << 20) // each checkpoint copies it
            .setMaxOpenFiles(256)
            .setTableFormatConfig(
                new BlockBasedTableConfig()
                    .setBlockCache(cache)
                    .setBlockSize(16 << 10)
                    .setFilterPolicy(filter)
                    .setCacheIndexAndFilterBlocks(true));
    try {
      database = RocksDB.open(options, folder.toString());
    } catch (RocksDBException e) {
      closeOptions();
      throw failure(e).getCause();
    }
  }

  @Override
  public byte[] get(byte[] key) {
    writePending();
    try {
      return database.get(key);
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  @Override
  public void put(byte[] key, byte[] value) {
    run(() -> pending.put(key, value));
    pendingBytes += key.length + value.length;
    if (pendingBytes >= BATCH_BYTES) {
      writePending();
    }
  }

  private void writePending() {
    if (pendingBytes > 0) {
      run(() -> database.write(unlogged, pending));
      pending.clear();
      pendingBytes = 0;
    }
  }

  @Override
  public void delete(byte[] key) {
    run(() -> pending.delete(key));
    pendingBytes += key.length;
    if (pendingBytes >= BATCH_BYTES) {
      writePending();
    }
  }

  @Override
  public void deleteRange(byte[] from, byte[] to) {
    writePending();
    run(() -> database.deleteRange(unlogged, from, to));
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) {
    writePending();
    run(() -> RocksRows.scan(database, from, to, true, visitor));
  }

  /** Writes out what is in memory, and links the tables into a new folder. */
  void checkpoint(Path to) {
    writePending();
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);
        Checkpoint checkpoint = Checkpoint.create(database)) {
      run(() -> database.flush(flush));
      run(() -> checkpoint.createCheckpoint(to.toString()));
    }
  }

  public void close() {
    database.cancelAllBackgroundWork(false);
    database.close();
    closeOptions();
  }

  private void closeOptions() {
    options.close();
    unlogged.close();
    pending.close();
    filter.close();
    cache.close();
  }

  private interface Work {
    void run() throws RocksDBException;
  }

  private void run(Work work) {
    try {
      work.run();
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  private UncheckedIOException failure(RocksDBException cause) {
    String message = folder + ": " + cause.getMessage();
    boolean damage =
        cause.getStatus() != null && cause.getStatus().getCode() == Status.Code.Corruption;
    return new UncheckedIOException(
        damage ? new StreamCorruptedException(message) : new IOException(message, cause));
  }
}
