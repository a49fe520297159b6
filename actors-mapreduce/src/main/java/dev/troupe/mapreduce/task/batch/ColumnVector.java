package dev.troupe.mapreduce.task.batch;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.util.function.LongFunction;

/**
 * One column's values in a batch of rows. Each row has a code, which is the index of its value
 * among the entries: those of a dictionary, or the batch's own. A stored number becomes an object
 * only when it is asked for.
 */
public final class ColumnVector {
  /** The code of a missing value. */
  public static final int MISSING = -1;

  private final Kind bare;
  private final LongFunction<Object> ofNumber;
  private int[] codes;
  private long[] numbers;
  private Object[] objects;
  private boolean hasDictionary;

  /**
   * Makes an empty vector.
   *
   * @param bare {@code INT} or {@code LONG} if the numbers are the values, {@code DOUBLE} if they
   *     are their bits; else null
   */
  public ColumnVector(Kind bare, LongFunction<Object> ofNumber) {
    this.bare = bare;
    this.ofNumber = ofNumber;
  }

  /** Makes decimals of their digits. A vector that has this can give the digits themselves. */
  public record OfDigits(int scale) implements LongFunction<Object> {
    @Override
    public Object apply(long digits) {
      return BigDecimal.valueOf(digits, scale);
    }
  }

  public void setCodes(int[] ofRows) {
    codes = ofRows;
  }

  /** Takes the batch's own entries. One of the two is null. */
  public void setEntries(long[] stored, Object[] made) {
    numbers = stored;
    objects = made;
    hasDictionary = false;
  }

  /** Takes entries that never change. If there are numbers, the objects keep what they become. */
  public void setDictionary(long[] stored, Object[] made) {
    numbers = stored;
    objects = made;
    hasDictionary = true;
  }

  /** The plain value; null if it is missing. Throws a {@code BadValue} if it has no meaning. */
  public Object value(int row) {
    int code = codes[row];
    if (code == MISSING) {
      return null;
    } else if (objects == null) {
      return ofNumber.apply(numbers[code]);
    }
    Object made = objects[code];
    return made != null ? made : make(code);
  }

  private Object make(int code) {
    if (numbers != null) {
      objects[code] = ofNumber.apply(numbers[code]);
    }
    return objects[code];
  }

  /** Null if the batch has none. */
  Object[] dictionary() {
    return hasDictionary ? objects : null;
  }

  /** Whether its values are stored as numbers. */
  boolean hasNumbers() {
    return numbers != null;
  }

  long[] numbers() {
    return numbers;
  }

  /** Negative unless its numbers are the digits of decimals. */
  int scale() {
    return ofNumber instanceof OfDigits decimals ? decimals.scale : -1;
  }

  int[] codes() {
    return codes;
  }

  /** Whether {@link #copyNumbers} gives values of this kind. */
  boolean isBare(Kind kind) {
    return bare == kind || (bare == Kind.INT && kind == Kind.LONG);
  }

  /** Copies the numbers of these rows; false if one is missing. */
  boolean copyNumbers(int[] rows, int count, long[] into) {
    int[] ofRows = codes;
    long[] entries = numbers;
    for (int i = 0; i < count; i++) {
      int code = ofRows[rows[i]];
      if (code == MISSING) {
        return false;
      }
      into[i] = entries[code];
    }
    return true;
  }

  /** Copies the plain values of these rows; false if one is missing, which is then null. */
  boolean copyValues(int[] rows, int count, Object[] into) {
    return objects == null ? makeValues(rows, count, into) : lookUpValues(rows, count, into);
  }

  private boolean makeValues(int[] rows, int count, Object[] into) {
    int[] ofRows = codes;
    long[] entries = numbers;
    LongFunction<Object> maker = ofNumber;
    boolean all = true;
    for (int i = 0; i < count; i++) {
      int code = ofRows[rows[i]];
      Object value = code == MISSING ? null : maker.apply(entries[code]);
      all &= value != null;
      into[i] = value;
    }
    return all;
  }

  private boolean lookUpValues(int[] rows, int count, Object[] into) {
    int[] ofRows = codes;
    Object[] entries = objects;
    boolean all = true;
    for (int i = 0; i < count; i++) {
      int code = ofRows[rows[i]];
      Object value = code == MISSING ? null : entries[code];
      if (value == null) {
        value = value(rows[i]);
        all &= value != null;
      }
      into[i] = value;
    }
    return all;
  }
}
