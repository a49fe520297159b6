package dev.troupe.gfs.master.metadata.table;

import java.util.function.Function;

/** Files by their ids, or chunks by their handles, as they were when it was made. */
public final class NumberedTable<V> {
  private final PackedTable table;
  private final Function<PackedTable.Row, V> read;

  public NumberedTable(PackedTable table, Function<PackedTable.Row, V> read) {
    this.table = table;
    this.read = read;
  }

  public int size() {
    return table.size();
  }

  /** Null if there is none. */
  public V get(long number) {
    byte[] value = table.get(number, PackedTable.NONE);
    return value == null ? null : read.apply(new PackedTable.Row(number, PackedTable.NONE, value));
  }

  /** Those with higher numbers, the lowest first. All numbers are above 0. */
  public Iterable<V> after(long number) {
    return () -> LazyIterators.map(rowsAfter(number).iterator(), read);
  }

  public Iterable<PackedTable.Row> rowsAfter(long number) {
    return table.from(number, new byte[1]);
  }

  V read(PackedTable.Row row) {
    return read.apply(row);
  }
}
