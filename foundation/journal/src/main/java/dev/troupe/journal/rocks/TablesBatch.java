package dev.troupe.journal.rocks;

import dev.troupe.journal.stream.EventBytes;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.Streams;
import dev.troupe.journal.stream.TableKeys;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/** Operations as one atomic change of the {@link Tables}. */
final class TablesBatch implements AutoCloseable {
  final WriteBatch batch = new WriteBatch();

  private final RocksDB database;
  private final ColumnFamilyHandle events;
  private final ColumnFamilyHandle heads;
  private final Garbage garbage;

  /** Rows of {@code heads} as this batch leaves them. */
  private final Map<ByteBuffer, Long> changed = new HashMap<>();

  TablesBatch(
      RocksDB database, ColumnFamilyHandle events, ColumnFamilyHandle heads, Garbage garbage) {
    this.database = database;
    this.events = events;
    this.heads = heads;
    this.garbage = garbage;
  }

  void add(List<Operation> operations) throws RocksDBException {
    for (Operation operation : operations) {
      if (operation instanceof Operation.Write write) {
        put(write);
      } else if (operation instanceof Operation.Delete delete) {
        delete(delete);
      }
    }
    for (Map.Entry<ByteBuffer, Long> row : changed.entrySet()) {
      batch.put(heads, row.getKey().array(), TableKeys.number(row.getValue()));
    }
  }

  private void put(Operation.Write write) throws RocksDBException {
    long sequence = write.first();
    long bytes = 0;
    for (EventBytes event : write.events()) {
      byte[] key = TableKeys.event(write.id(), sequence++);
      batch.put(events, key, event.whole());
      bytes += key.length + event.length();
    }
    if (!Streams.isIndex(write.id())) {
      garbage.written(write.events().size(), bytes);
    }
    changed.put(ByteBuffer.wrap(TableKeys.highest(write.id())), write.last());
  }

  private void delete(Operation.Delete delete) throws RocksDBException {
    ByteBuffer highest = ByteBuffer.wrap(TableKeys.highest(delete.id()));
    ByteBuffer deleted = ByteBuffer.wrap(TableKeys.deleted(delete.id()));
    long to = Math.min(delete.to(), head(highest));
    long from = head(deleted);
    if (to <= from) {
      return;
    }
    byte[] end = TableKeys.event(delete.id(), to + 1);
    long first = changed.containsKey(highest) ? from + 1 : firstEvent(delete.id(), from + 1, end);
    if (first <= to) { // else none of them ever got here
      byte[] begin = TableKeys.event(delete.id(), first);
      if (first == to) { // as with each update of a durable state; many ranges slow all reads down
        batch.delete(events, begin);
      } else {
        batch.deleteRange(events, begin, end);
      }
      garbage.deleted(to - first + 1, begin, end);
    }
    changed.put(deleted, to);
  }

  private long head(ByteBuffer key) throws RocksDBException {
    Long inBatch = changed.get(key);
    return inBatch != null ? inBatch : TableKeys.number(database.get(heads, key.array()));
  }

  /** The first event that is there, from a number on and before a key; or none is. */
  private long firstEvent(byte[] id, long from, byte[] end) throws RocksDBException {
    try (Slice upper = new Slice(end);
        ReadOptions read = new ReadOptions().setIterateUpperBound(upper).setFillCache(false);
        RocksIterator at = database.newIterator(events, read)) {
      at.seek(TableKeys.event(id, from));
      if (at.isValid()) {
        return TableKeys.sequenceOf(at.key());
      }
      at.status();
      return Long.MAX_VALUE;
    }
  }

  @Override
  public void close() {
    batch.close();
  }
}
