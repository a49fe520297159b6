package dev.troupe.replicated.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.index.Listing;
import dev.troupe.replicated.protocol.GroupMessage.ReadRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The sorted rows of annexes, of which some expire. */
final class RowTable {
  /** Other writes wait behind a sweep. */
  private static final int MAX_SWEPT = 2_048;

  private final KeyValueStore store;

  /** No row expires earlier; spares a scan the marks that were deleted. */
  private long earliest;

  RowTable(KeyValueStore store) {
    this.store = store;
  }

  void apply(Annex.Row row, long timeMillis) {
    byte[] key = key(row.key());
    if (row.value() == null) {
      store.delete(key);
      return;
    }
    store.put(key, row.value());
    if (row.keepMillis() > 0) {
      long expiry = timeMillis + row.keepMillis();
      earliest = Math.min(earliest, expiry);
      store.put(mark(expiry, key), new byte[0]);
    }
  }

  Listing read(ReadRows read) {
    Listing.Builder rows = new Listing.Builder(read.limit());
    byte[] from = key(read.from());
    if (read.to() == null) {
      Optional.ofNullable(store.get(from)).ifPresent(value -> rows.add(read.from(), value));
    } else if (Arrays.compareUnsigned(from, key(read.to())) < 0) {
      store.scan(
          from,
          key(read.to()),
          (key, value) -> rows.add(new String(key, 1, key.length - 1, UTF_8), value));
    }
    return rows.build();
  }

  /** Deletes some rows whose time is over, and tells whether there may be more. */
  boolean sweep(long timeMillis) {
    List<byte[]> marks = new ArrayList<>();
    if (earliest < timeMillis) {
      store.scan(
          mark(earliest, new byte[0]),
          mark(timeMillis, new byte[0]),
          (mark, none) -> marks.add(mark) && marks.size() < MAX_SWEPT);
    }
    for (byte[] mark : marks) {
      earliest = ByteBuffer.wrap(mark).getLong(1);
      store.delete(mark);
      store.delete(Arrays.copyOfRange(mark, 1 + Long.BYTES, mark.length));
    }
    return marks.size() == MAX_SWEPT;
  }

  private static byte[] key(String name) {
    byte[] bytes = name.getBytes(UTF_8);
    return ByteBuffer.allocate(1 + bytes.length).put(Table.ROWS.begin()).put(bytes).array();
  }

  private static byte[] mark(long expiry, byte[] key) {
    return ByteBuffer.allocate(1 + Long.BYTES + key.length)
        .put(Table.EXPIRIES.begin())
        .putLong(expiry)
        .put(key)
        .array();
  }
}
