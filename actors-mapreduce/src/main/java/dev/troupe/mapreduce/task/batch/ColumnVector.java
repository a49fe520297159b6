package dev.troupe.mapreduce.task.batch;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;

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

  /** Makes the batch's own entries by their codes; null if they are made already. */
  private IntFunction<Object> texts;

  /** The last dictionary that {@link #hasOnlyValues} has gone through, and its answer. */
  private Object[] checked;

  private boolean isSound;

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

  /** Makes a greater value of a greater number, and never a missing one. */
  public interface Rising extends LongFunction<Object> {}

  /** Makes decimals of their digits. A vector that has this can give the digits themselves. */
  public record OfDigits(int scale) implements Rising {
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
    texts = null;
  }

  /**
   * Takes the batch's own entries, which are sure to be strings. Each is made when it is needed.
   */
  public void setTexts(IntFunction<Object> maker) {
    setEntries(null, null);
    texts = maker;
  }

  /** Takes entries that never change. If there are numbers, the objects keep what they become. */
  public void setDictionary(long[] stored, Object[] made) {
    numbers = stored;
    objects = made;
    hasDictionary = true;
    texts = null;
  }

  /** The plain value; null if it is missing. Throws a {@code BadValue} if it has no meaning. */
  public Object value(int row) {
    int code = codes[row];
    return code == MISSING ? null : entry(code);
  }

  Object entry(int code) {
    if (objects == null) {
      return texts != null ? texts.apply(code) : ofNumber.apply(numbers[code]);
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

  /** Whether its numbers have the order of their values. */
  boolean hasRisingNumbers() {
    return numbers != null && ofNumber instanceof Rising;
  }

  /** Whether it is known, without making them, that all its entries are values of this kind. */
  boolean hasOnlyValues(Kind kind) {
    if (numbers != null || !hasDictionary) {
      return texts != null || hasRisingNumbers();
    } else if (checked != objects) {
      checked = objects;
      isSound = Stream.of(objects).allMatch(kind.plain::isInstance);
    }
    return isSound;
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
    if (texts != null) {
      return makeTexts(rows, count, into);
    }
    return objects == null ? makeValues(rows, count, into) : lookUpValues(rows, count, into);
  }

  private boolean makeTexts(int[] rows, int count, Object[] into) {
    boolean all = true;
    for (int i = 0; i < count; i++) {
      int code = codes[rows[i]];
      all &= code != MISSING;
      into[i] = code == MISSING ? null : texts.apply(code);
    }
    return all;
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
