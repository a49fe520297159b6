package dev.troupe.craq.store;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.store.Store.Durability;
import dev.troupe.craq.store.Store.Row;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.rocks.RocksRows;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** The store in RocksDB. Ordinary writes skip its log, because the journal has them. */
public final class RocksStore extends RocksRows implements Store {
  /** Null without a budget. */
  private DiskAccount budget;

  private RocksStore(Path folder, CraqSettings settings) {
    super(
        folder,
        settings.cacheBytes(),
        settings.writeBufferBytes(),
        settings.keptFree(),
        usual ->
            usual
                .setAvoidFlushDuringShutdown(true)
                .setMemtablePrefixBloomSizeRatio(0.02)
                .setMemtableWholeKeyFiltering(true));
  }

  public static Store open(Path folder, CraqSettings settings) {
    return new RocksStore(folder, settings);
  }

  public static Store open(Path folder, CraqSettings settings, DiskAccount account) {
    RocksStore store = new RocksStore(folder, settings);
    store.keepWithin(account);
    store.budget = account;
    return store;
  }

  @Override
  public byte[] get(byte[] key) {
    return call(database -> database.get(key));
  }

  @Override
  public void write(List<Row> rows, Durability durability) {
    if (rows.size() == 1 && rows.get(0).value() != null) { // a batch costs three more native calls
      run(database -> database.put(with(durability), rows.get(0).key(), rows.get(0).value()));
    } else if (!rows.isEmpty()) {
      run(database -> writeBatch(database, rows, durability));
    }
    recordIfSynced(durability);
  }

  private void recordIfSynced(Durability durability) {
    if (durability == Durability.SYNCED) {
      recordSync();
    }
  }

  private void writeBatch(RocksDB database, List<Row> rows, Durability durability)
      throws RocksDBException {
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

  @Override
  public void clear(byte[] from, byte[] to, Durability durability) {
    deleteRange(from, to, with(durability));
    recordIfSynced(durability);
  }

  @Override
  public void flush() {
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
      run(database -> database.flush(flush));
    }
    recordSync();
  }

  /** A compaction that ran out of space would stop the store, and with it the reads. */
  @Override
  public void compact() {
    if (!hasSpaceToCompact()) {
      return;
    }
    try (CompactRangeOptions all = new CompactRangeOptions()) {
      // Else a file that overlaps no other is only moved, with its deleted rows.
      all.setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
      run(database -> database.compactRange(database.getDefaultColumnFamily(), null, null, all));
    }
    if (budget != null) {
      budget.recount();
    }
  }

  @Override
  public boolean hasSpaceOnDisk() {
    return budget == null || budget.aboveFloor() > 0;
  }

  private WriteOptions with(Durability durability) {
    return switch (durability) {
      case UNLOGGED -> unlogged;
      case LOGGED -> logged;
      case SYNCED -> synced;
    };
  }
}
