package dev.troupe.gfs.master.metadata.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** Goes through one of the master's tables a part at a time, again and again. */
public final class TableSweep {

  private final int max;
  private Long last;

  /** Takes at most so many entries at a time. */
  public TableSweep(int max) {
    this.max = max;
  }

  /** The next part, in the order of the keys; at the end of the table it is shorter. */
  public <V> List<V> next(NumberedTable<V> table) {
    return next(table, row -> 1, Integer.MAX_VALUE);
  }

  /**
   * The next part, where rows differ in the work that they cause.
   *
   * @param weight for how many entries a row counts
   * @param rows in this part at most, however little they weigh
   */
  public <V> List<V> next(NumberedTable<V> table, ToIntFunction<PackedTable.Row> weight, int rows) {
    List<V> part = new ArrayList<>();
    long taken = 0;
    for (PackedTable.Row row : table.rowsAfter(last == null ? 0 : last)) {
      if (taken >= max || part.size() >= rows) {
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
  public boolean isAtEnd() {
    return last == null;
  }
}
