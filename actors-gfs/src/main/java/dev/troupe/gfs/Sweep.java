package dev.troupe.gfs;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.ToIntFunction;

/** Goes through a large table a part at a time, again and again. */
final class Sweep {

  private final int most;
  private Long last;

  /**
   * @param most entries at a time
   */
  Sweep(int most) {
    this.most = most;
  }

  /** The next part, in the order of the keys; at the end of the table it is shorter. */
  <V> List<V> next(NavigableMap<Long, V> table) {
    NavigableMap<Long, V> rest = last == null ? table : table.tailMap(last, false);
    List<V> part = new ArrayList<>();
    for (var entry : rest.entrySet()) {
      if (part.size() == most) {
        return part;
      }
      part.add(entry.getValue());
      last = entry.getKey();
    }
    last = null;
    return part;
  }

  /** The same, of one of the master's packed tables. */
  <V> List<V> next(NumberedTable<V> table) {
    return next(table, row -> 1, Integer.MAX_VALUE);
  }

  /**
   * @param weight for how many entries a row counts
   * @param rows in this part at most, however little they weigh
   */
  <V> List<V> next(NumberedTable<V> table, ToIntFunction<PackedTable.Row> weight, int rows) {
    List<V> part = new ArrayList<>();
    long taken = 0;
    for (PackedTable.Row row : table.rowsAfter(last == null ? 0 : last)) {
      if (taken >= most || part.size() >= rows) {
        return part;
      }
      taken += weight.applyAsInt(row);
      part.add(table.read(row));
      last = row.number();
    }
    last = null;
    return part;
  }

  /** Whether the table was gone through to its end. */
  boolean isAtEnd() {
    return last == null;
  }
}
