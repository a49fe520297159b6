package dev.troupe.mapreduce.task.batch;

import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.IntStream;

/** One component's values in some rows of a batch. Stored numbers stay numbers. */
public final class ColumnValues {
  private static final int[] IN_ORDER = IntStream.range(0, RowBatch.MAX_ROWS).toArray();

  private final int[] ownCodes = new int[RowBatch.MAX_ROWS];

  /** For each row the place of its value among the entries. */
  private int[] codes;

  /** Null unless the entries have numbers of their order, or are doubles. */
  private long[] numbers;

  /** The entries without their {@code Optional}s; null if they are made when they are needed. */
  private Object[] objects;

  private ComponentColumn source;
  private ColumnVector vector;
  private Object[] dictionary;
  private Kind kind;
  private boolean optional;
  private boolean hasNumbers;
  private int scale;

  /** Takes these rows, and numbers them from 0. If a value does not fit, it is false or throws. */
  public boolean load(ComponentColumn column, int[] rows, int count) {
    kind = column.field().kind();
    optional = column.field().optional();
    objects = null;
    numbers = null;
    source = column;
    vector = column.unconverted();
    hasNumbers =
        vector != null && vector.hasNumbers() && (vector.isBare(kind) || vector.scale() >= 0);
    if (hasNumbers || (vector != null && vector.hasOnlyValues(kind))) {
      scale = vector.scale();
      dictionary = vector.dictionary();
      numbers = hasNumbers || vector.hasRisingNumbers() ? vector.numbers() : null;
      return takeCodes(rows, count) || optional;
    } else if (!column.fillPlain(rows, count)) {
      return false;
    }
    dictionary = null;
    codes = IN_ORDER;
    if (column.array() instanceof long[] bare) {
      hasNumbers = true;
      numbers = bare;
    } else {
      objects = column.plain();
    }
    return true;
  }

  /** Whether all are present. */
  private boolean takeCodes(int[] rows, int count) {
    int[] ofRows = vector.codes();
    if (rows[count - 1] == count - 1) {
      codes = ofRows; // as the rows ascend, they are the first ones
    } else {
      codes = ownCodes;
      for (int i = 0; i < count; i++) {
        ownCodes[i] = ofRows[rows[i]];
      }
    }
    int signs = 0;
    for (int i = 0; !optional && i < count; i++) {
      signs |= codes[i];
    }
    return signs >= 0;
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
    return hasNumbers;
  }

  /** Whether those are ints or longs. */
  public boolean hasWholeNumbers() {
    return hasNumbers && (kind == Kind.INT || kind == Kind.LONG);
  }

  /** A whole number, a double's bits, or a decimal's digits. */
  public long number(int row) {
    int code = codes[row];
    return code == ColumnVector.MISSING ? 0 : numbers[code];
  }

  /** Whether it has {@link #rank}s. */
  public boolean hasRanks() {
    return numbers != null;
  }

  /** A greater value has no smaller one, within one {@link #source}. The row must have a value. */
  public long rank(int row) {
    long number = numbers[codes[row]];
    return kind == Kind.DOUBLE ? rankOf(Double.longBitsToDouble(number)) : number;
  }

  /** Has the order of SQL, in which both zeros are equal and NaN is greatest. */
  public static long rankOf(double number) {
    long bits = Double.doubleToLongBits(number + 0.0);
    return bits ^ ((bits >> 63) >>> 1);
  }

  /** The file's column that the values come from, for comparison only. */
  public Object source() {
    return source;
  }

  /** Of a decimal's digits. */
  public int scale() {
    return scale;
  }

  public boolean isPresent(int row) {
    return objects == null ? codes[row] != ColumnVector.MISSING : objects[row] != null;
  }

  /** A value that {@link #isPresent}, without its {@code Optional}. */
  public Object present(int row) {
    if (objects != null) {
      return objects[row];
    } else if (!hasNumbers) {
      return vector.entry(codes[row]);
    }
    long number = numbers[codes[row]];
    return switch (kind) {
      case INT -> (Object) (int) number;
      case LONG -> (Object) number;
      case DOUBLE -> (Object) Double.longBitsToDouble(number);
      default -> BigDecimal.valueOf(number, scale);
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
    if (!hasWholeNumbers() || !isPresent(row)) {
      return false;
    } else if (optional) {
      out.put(1);
    }
    WholeNumbers.write(number(row), out);
    return true;
  }

  /** Reads the memory of these rows' strings, and returns something that depends on it. */
  public int touch(int[] rows, int count) {
    int sum = 0;
    Object[] entries = objects != null ? objects : dictionary;
    for (int i = 0; entries != null && kind == Kind.STRING && i < count; i++) {
      int code = codes[rows[i]];
      sum +=
          code != ColumnVector.MISSING && entries[code] instanceof String text ? text.length() : 0;
    }
    return sum;
  }
}
