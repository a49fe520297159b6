package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.journal.rocks.RocksRows;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The store in RocksDB. */
final class RocksStore extends RocksRows implements Store {
  /** Longer than the row of a page of zeros, and shorter than any other. */
  private static final int ERASED_ROW = 16;

  private final AtomicLong erasedBytes = new AtomicLong();
  private volatile BooleanSupplier takesWrites = () -> true;

  RocksStore(Path folder, VolumeSettings settings) {
    super(
        folder,
        settings.storeCacheBytes(),
        settings.writeBufferBytes(),
        settings.keptFree(),
        usual -> usual);
  }

  @Override
  public byte[] get(byte[] key) {
    return call(
        database -> {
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
    if (value.length < ERASED_ROW) {
      erasedBytes.addAndGet(Volume.PAGE_BYTES);
    }
    run(
        database -> {
          database.put(logged, key, value);
          if (sync) {
            database.syncWal();
          }
        });
    if (sync) {
      recordSync();
    }
  }

  /**
   * The pages that were erased since the last {@link #compact}, whose old rows may still be there.
   */
  long erasedBytes() {
    return erasedBytes.get();
  }

  void takeWritesWhile(BooleanSupplier condition) {
    takesWrites = condition;
  }

  @Override
  public boolean hasSpaceToShrink() {
    return takesWrites.getAsBoolean();
  }

  void compact() {
    if (hasSpaceToCompact()) {
      erasedBytes.set(0);
      run(RocksDB::compactRange);
    }
  }

  @Override
  public void clear(byte[] from, byte[] to) {
    deleteRange(from, to, logged);
  }
}
