package dev.troupe.mapreduce.task.batch;

import dev.troupe.mapreduce.task.generated.RecordCode;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Conversion;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Optional;

/** The values of one component for a batch's records, as {@link RecordCode#makeAll} takes them. */
public final class ComponentColumn {
  /** More than the encoding of a number or a time takes, or that of a string beside its text. */
  static final int SCALAR_BYTES = 32;

  private final Column field;
  private final ColumnVector vector;
  private final Conversion conversion;
  private final boolean needsNoConversion;
  private final Object[] objects = new Object[RowBatch.MAX_ROWS];

  /** The values without their {@code Optional}s; null for a missing value. */
  private final Object[] plain;

  /** Null unless the component takes a bare number. */
  private final long[] numbers;

  /** Takes the values from a vector, whose column is {@code stored}. */
  public ComponentColumn(
      Class<?> type, Column field, ColumnVector vector, Column stored, Conversion conversion) {
    this.field = field;
    this.vector = vector;
    this.conversion = conversion;
    plain = field.optional() ? new Object[RowBatch.MAX_ROWS] : objects;
    needsNoConversion = field.declared() == null && field.kind() == stored.kind();
    numbers = RecordCode.takesNumbers(type) ? new long[RowBatch.MAX_ROWS] : null;
  }

  /** Has one value for all rows. */
  public ComponentColumn(Class<?> type, Column field, Object constant) {
    this(type, field, null, field, null);
    Arrays.fill(objects, constant);
    unwrap(objects.length);
    unbox(objects.length);
  }

  Column field() {
    return field;
  }

  /** The vector, if its values are the component's as they are; else null. */
  ColumnVector unconverted() {
    return needsNoConversion ? vector : null;
  }

  Object array() {
    return numbers != null ? numbers : objects;
  }

  /** Fills the array from these rows. If a value does not fit, it returns false or throws. */
  boolean fill(int[] rows, int count) {
    boolean fits = fillPlain(rows, count);
    if (fits && vector != null && needsNoConversion && field.optional()) {
      wrap(count);
    }
    return fits;
  }

  /** Whether these rows have stored numbers that fit, without making their values. */
  boolean surelyFits(int[] rows, int count) {
    if (unconverted() == null
        || !vector.hasNumbers()
        || !(vector.isBare(field.kind()) || vector.hasRisingNumbers())) {
      return false;
    }
    int signs = 0;
    for (int i = 0; !field.optional() && i < count; i++) {
      signs |= vector.codes()[rows[i]];
    }
    return signs >= 0;
  }

  Object[] plain() {
    return plain;
  }

  /** Likewise, but makes no {@code Optional}s: objects are only sure to be in {@link #plain}. */
  boolean fillPlain(int[] rows, int count) {
    if (vector == null) {
      return true;
    } else if (numbers != null && vector.isBare(field.kind())) {
      return vector.copyNumbers(rows, count, numbers);
    }
    boolean present = vector.copyValues(rows, count, plain);
    if (!needsNoConversion) {
      convert(count);
      unwrap(count);
    } else if (!(present || field.optional()) || hasBytesForText(count)) {
      return false;
    }
    unbox(count);
    return true;
  }

  /** The component of one row. Throws a {@code BadValue} if it does not fit. */
  Object component(int row) {
    if (vector == null) {
      return objects[0];
    }
    Object value = vector.value(row);
    if (!needsNoConversion || value == null || value instanceof byte[]) {
      return conversion.field(value, field);
    }
    return field.optional() ? Optional.of(value) : value;
  }

  /** No value of the last {@link #fill} has a longer encoding. */
  long maxBytes(int count) {
    if (numbers != null || (needsNoConversion && vector != null && vector.hasNumbers())) {
      return SCALAR_BYTES;
    }
    long max = 0;
    for (int i = 0; i < count; i++) {
      max = Math.max(max, furtherBytes(objects[i]));
    }
    return SCALAR_BYTES + max;
  }

  /** A value of any other type counts as too long for every limit. */
  private static long furtherBytes(Object value) {
    if (value instanceof String text) {
      return 3L * text.length();
    } else if (value instanceof BigDecimal decimal) {
      return decimal.precision();
    } else if (value instanceof Optional<?> optional) {
      return optional.isEmpty() ? 0 : furtherBytes(optional.get());
    }
    return value instanceof Number || value instanceof Boolean || value instanceof Temporal
        ? 0
        : Integer.MAX_VALUE;
  }

  /** A string that is no UTF-8 comes as bytes. */
  private boolean hasBytesForText(int count) {
    if (field.kind() == Column.Kind.STRING) {
      for (int i = 0; i < count; i++) {
        if (plain[i] instanceof byte[]) {
          return true;
        }
      }
    }
    return false;
  }

  private void convert(int count) {
    for (int i = 0; i < count; i++) {
      objects[i] = conversion.field(plain[i], field);
    }
  }

  private void wrap(int count) {
    for (int i = 0; i < count; i++) {
      objects[i] = Optional.ofNullable(plain[i]);
    }
  }

  private void unwrap(int count) {
    for (int i = 0; field.optional() && i < count; i++) {
      plain[i] = ((Optional<?>) objects[i]).orElse(null);
    }
  }

  private void unbox(int count) {
    for (int i = 0; numbers != null && i < count; i++) {
      numbers[i] =
          objects[i] instanceof Double wide
              ? Double.doubleToRawLongBits(wide)
              : ((Number) objects[i]).longValue();
    }
  }
}
