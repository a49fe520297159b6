package dev.troupe.aurora.volume;

import dev.troupe.journal.RocksRows;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The store in RocksDB. */
final class RocksStore extends RocksRows implements Store {
  private RocksStore(Path folder, VolumeSettings settings) {
    super(
        folder,
        settings.storeCacheBytes(),
        settings.writeBufferBytes(),
        settings.keptFree(),
        usual -> usual);
  }

  static Store open(Path folder, VolumeSettings settings) {
    return new RocksStore(folder, settings);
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

  @Override
  public void clear(byte[] from, byte[] to) {
    deleteRange(from, to, logged);
  }
}
