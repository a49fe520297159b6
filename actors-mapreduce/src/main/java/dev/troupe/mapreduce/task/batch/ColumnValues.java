package dev.troupe.mapreduce.task.batch;

import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Optional;

/** One component's values in some rows of a batch. Stored numbers stay numbers. */
public final class ColumnValues {
  private final long[] numbers = new long[RowBatch.MOST_ROWS];
  private final boolean[] missing = new boolean[RowBatch.MOST_ROWS];

  /** The component's own values; null if it has numbers. */
  private Object[] objects;

  private Kind kind;
  private boolean optional;
  private int scale;

  /** Takes these rows, and numbers them from 0. If a value does not fit, it is false or throws. */
  public boolean load(ComponentColumn column, int[] rows, int count) {
    kind = column.field().kind();
    optional = column.field().optional();
    objects = null;
    ColumnVector vector = column.unconverted();
    if (vector != null && vector.hasNumbers() && (vector.isBare(kind) || vector.scale() >= 0)) {
      scale = vector.scale();
      return copy(vector.codes(), vector.numbers(), rows, count) || optional;
    } else if (!column.fill(rows, count)) {
      return false;
    } else if (column.array() instanceof long[] bare) {
      System.arraycopy(bare, 0, numbers, 0, count);
      Arrays.fill(missing, 0, count, false);
    } else {
      objects = (Object[]) column.array();
    }
    return true;
  }

  /** Whether all are present. */
  private boolean copy(int[] codes, long[] entries, int[] rows, int count) {
    boolean anyMissing = false;
    for (int i = 0; i < count; i++) {
      int code = codes[rows[i]];
      missing[i] = code == ColumnVector.MISSING;
      anyMissing |= missing[i];
      numbers[i] = code == ColumnVector.MISSING ? 0 : entries[code];
    }
    return !anyMissing;
  }

  /** Whether it has {@link #number}s. */
  public boolean hasNumbers() {
    return objects == null;
  }

  /** Whether those are ints or longs. */
  public boolean hasWholeNumbers() {
    return objects == null && (kind == Kind.INT || kind == Kind.LONG);
  }

  /** A whole number, a double's bits, or a decimal's digits. */
  public long number(int row) {
    return numbers[row];
  }

  /** Of a decimal's digits. */
  public int scale() {
    return scale;
  }

  public boolean isPresent(int row) {
    return !optional
        || (objects == null ? !missing[row] : ((Optional<?>) objects[row]).isPresent());
  }

  /** A value that {@link #isPresent}, without its {@code Optional}. */
  public Object present(int row) {
    if (objects != null) {
      return optional ? ((Optional<?>) objects[row]).orElseThrow() : objects[row];
    }
    return switch (kind) {
      case INT -> (Object) (int) numbers[row];
      case LONG -> (Object) numbers[row];
      case DOUBLE -> (Object) Double.longBitsToDouble(numbers[row]);
      default -> BigDecimal.valueOf(numbers[row], scale);
    };
  }

  /** What the record's accessor would return. */
  public Object component(int row) {
    if (objects != null) {
      return objects[row];
    } else if (!optional) {
      return present(row);
    }
    return missing[row] ? Optional.empty() : Optional.of(present(row));
  }

  /** Writes what the component's codec would, if that is a whole number. */
  public boolean writeIfWhole(int row, ByteSink out) {
    if (!hasWholeNumbers() || missing[row]) {
      return false;
    } else if (optional) {
      out.put(1);
    }
    WholeNumbers.write(numbers[row], out);
    return true;
  }

  /** Reads the memory of these rows' strings, and returns something that depends on it. */
  public int touch(int[] rows, int count) {
    int sum = 0;
    for (int i = 0; objects != null && i < count; i++) {
      sum += isPresent(rows[i]) && present(rows[i]) instanceof String text ? text.length() : 0;
    }
    return sum;
  }
}
