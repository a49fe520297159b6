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

  private final int[] codes = new int[RowBatch.MOST_ROWS];

  /** The values without their {@code Optional}s; null if it has numbers. */
  private Object[] objects;

  private Object[] dictionary;

  private Kind kind;
  private boolean optional;
  private int scale;

  /** Takes these rows, and numbers them from 0. If a value does not fit, it is false or throws. */
  public boolean load(ComponentColumn column, int[] rows, int count) {
    kind = column.field().kind();
    optional = column.field().optional();
    objects = null;
    ColumnVector vector = column.unconverted();
    dictionary = vector == null ? null : vector.dictionary();
    for (int i = 0; dictionary != null && i < count; i++) {
      codes[i] = vector.codes()[rows[i]];
    }
    if (vector != null && vector.hasNumbers() && (vector.isBare(kind) || vector.scale() >= 0)) {
      scale = vector.scale();
      return copy(vector.codes(), vector.numbers(), rows, count) || optional;
    } else if (!column.fillPlain(rows, count)) {
      return false;
    } else if (column.array() instanceof long[] bare) {
      System.arraycopy(bare, 0, numbers, 0, count);
      Arrays.fill(missing, 0, count, false);
    } else {
      objects = column.plain();
    }
    return true;
  }

  /** Whether all are present. */
  private boolean copy(int[] ofRows, long[] entries, int[] rows, int count) {
    boolean anyMissing = false;
    for (int i = 0; i < count; i++) {
      int code = ofRows[rows[i]];
      missing[i] = code == ColumnVector.MISSING;
      anyMissing |= missing[i];
      numbers[i] = code == ColumnVector.MISSING ? 0 : entries[code];
    }
    return !anyMissing;
  }

  /** The entries of which the rows have a {@link #code}, for comparison only; null if none. */
  public Object[] dictionary() {
    return dictionary;
  }

  /** 0 for a missing value, and else the place in the {@link #dictionary}, from 1. */
  public int code(int row) {
    return codes[row] - ColumnVector.MISSING;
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
    return objects == null ? !missing[row] : objects[row] != null;
  }

  /** A value that {@link #isPresent}, without its {@code Optional}. */
  public Object present(int row) {
    if (objects != null) {
      return objects[row];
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
    if (!optional) {
      return present(row);
    }
    return isPresent(row) ? Optional.of(present(row)) : Optional.empty();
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
      sum += objects[rows[i]] instanceof String text ? text.length() : 0;
    }
    return sum;
  }
}
