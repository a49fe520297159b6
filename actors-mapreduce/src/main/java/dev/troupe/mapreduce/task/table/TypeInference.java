package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds a type that holds all values of a column. In any doubt that is a string. */
public final class TypeInference {
  static final Column NO_COLUMNS = Column.of("row", Kind.RECORD);

  private static final int DIGITS_OF_LONG = 19;
  private static final int MAX_FIELDS = 10_000;

  /** Values that only a double has, as Python, polars and Java print them. */
  private static final Set<String> OF_DOUBLES =
      Set.of("NaN", "nan", "inf", "-inf", "Infinity", "-Infinity", "-0.0");

  private TypeInference() {}

  static Column of(String name, Object value, Scalars source) {
    if (value == null || value == Rows.Quoted.EMPTY) {
      return Column.of(name, Kind.UNKNOWN);
    } else if (value instanceof String text) {
      return ofText(name, text, source);
    } else if (value instanceof BigDecimal number) {
      return ofNumber(name, number);
    } else if (value instanceof List<?> elements) {
      Column element =
          elements.stream()
              .map(one -> of(name, one, source))
              .reduce(Column.of(name, Kind.UNKNOWN), TypeInference::merge);
      return Column.of(name, Kind.LIST, List.of(element));
    } else if (value instanceof Map<?, ?> fields) {
      return Column.of(
          name,
          Kind.RECORD,
          fields.entrySet().stream()
              .map(field -> of((String) field.getKey(), field.getValue(), source))
              .toList());
    }
    return Column.of(name, Kind.ofScalar(value.getClass()).orElseThrow());
  }

  private static Column ofText(String name, String field, Scalars source) {
    if (!source.syntax.isCsv()) {
      // JSON has said that it is a string, unless the job names a format of times.
      Object time = source.times.tryOwnFormats(field);
      return time == null ? Column.of(name, Kind.STRING) : of(name, time, source);
    }
    String text = Scalars.trimmed(field);
    Object time = source.times.tryParse(text);
    if (time != null) {
      return of(name, time, source);
    } else if (text.isEmpty()) {
      return Column.of(name, Kind.UNKNOWN);
    } else if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
      return Column.of(name, Kind.BOOLEAN);
    } else if (OF_DOUBLES.contains(text)) {
      return Column.of(name, Kind.DOUBLE);
    }
    String number = source.numbers.normalized(text, false);
    return number == null || beginsAsCode(number)
        ? Column.of(name, Kind.STRING)
        : ofNumber(name, new BigDecimal(number));
  }

  /** Whether a number would lose something of this text, such as a leading zero. */
  static boolean isCode(String text, Scalars source) {
    if (isPlainNumber(text)) {
      return false;
    }
    String number = Scalars.trimmed(text);
    return beginsAsCode(number) && source.numbers.normalized(number, false) != null;
  }

  /** Begins with 1 to 9, and has no exponent, as nearly all numbers do. */
  private static boolean isPlainNumber(String text) {
    char first = text.isEmpty() ? ' ' : text.charAt(0);
    return first > '0' && first <= '9' && text.indexOf('e') < 0 && text.indexOf('E') < 0;
  }

  /** Postal codes, phone numbers and article numbers such as 12E3 only look like numbers. */
  private static boolean beginsAsCode(String text) {
    int sign = text.startsWith("-") ? 1 : 0;
    int digits = 0;
    while (isDigitAt(text, digits)) {
      digits++;
    }
    return text.startsWith("+")
        || (text.startsWith("0", sign) && isDigitAt(text, sign + 1))
        || (digits > 0 && isDigitAt(text, digits + 1) && (text.charAt(digits) | ' ') == 'e');
  }

  private static boolean isDigitAt(String text, int at) {
    return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
  }

  /** All fractions get one type if they can, because readers round a table to its first file's. */
  private static Column ofNumber(String name, BigDecimal number) {
    Column usual = Column.decimal(name, Column.MAX_DIGITS, Column.USUAL_SCALE);
    if (number.scale() == 0 && number.unscaledValue().bitLength() < Long.SIZE) {
      return Column.of(name, Kind.LONG);
    } else if (number.scale() == 0 && number.precision() <= Column.MAX_DIGITS) {
      return Column.decimal(name, Column.MAX_DIGITS, 0);
    } else if (usual.holds(number)) {
      return usual;
    }
    return Column.of(name, number.precision() > Column.MAX_DIGITS ? Kind.STRING : Kind.DOUBLE);
  }

  public static Column merge(Column one, Column other) {
    if (other.kind() == Kind.UNKNOWN
        || one.equals(other)
        || (other.isPlaceholder() && !one.isUntyped())) {
      return one;
    } else if (one.isUntyped()) {
      return other;
    } else if (one.kind() == other.kind() && one.kind() != Kind.DECIMAL) {
      return Column.of(
          one.name(),
          one.kind(),
          one.kind() == Kind.RECORD
              ? mergeFields(one, other)
              : IntStream.range(0, one.children().size())
                  .mapToObj(i -> merge(one.child(i), other.child(i)))
                  .toList());
    } else if (one.kind().isNumber() && other.kind().isNumber()) {
      return mergeNumbers(one, other);
    }
    boolean dates =
        EnumSet.of(one.kind(), other.kind()).equals(EnumSet.of(Kind.DATE, Kind.DATE_TIME));
    return Column.of(one.name(), dates ? Kind.DATE_TIME : Kind.STRING);
  }

  private static List<Column> mergeFields(Column one, Column other) {
    Map<String, Column> fields = new LinkedHashMap<>();
    one.children().forEach(field -> fields.put(field.name(), field));
    other.children().forEach(field -> fields.merge(field.name(), field, TypeInference::merge));
    if (fields.size() > MAX_FIELDS) {
      throw new InvalidJobException(
          "%s has more than %s different fields; a job of your own can read it as a Map"
              .formatted(one.name(), MAX_FIELDS));
    }
    return List.copyOf(fields.values());
  }

  private static Column mergeNumbers(Column one, Column other) {
    Kind wider = Collections.max(List.of(one.kind(), other.kind()));
    int scale = Math.max(one.scale(), other.scale());
    int precision = Math.max(wholeDigits(one), wholeDigits(other)) + scale;
    // So many digits after the point come from printing doubles.
    if (wider != Kind.DECIMAL || (precision > Column.MAX_DIGITS && scale > DIGITS_OF_LONG)) {
      return Column.of(one.name(), wider == Kind.LONG ? Kind.LONG : Kind.DOUBLE);
    }
    return Column.decimal(one.name(), Math.min(Column.MAX_DIGITS, precision), scale);
  }

  private static int wholeDigits(Column number) {
    return number.kind() == Kind.DECIMAL ? number.precision() - number.scale() : DIGITS_OF_LONG;
  }

  /**
   * Makes placeholders of the columns that never had a value, and of records that never had a
   * field.
   */
  static Column settled(Column column) {
    if (column.children().isEmpty()) {
      return column.kind() == Kind.UNKNOWN || column.kind() == Kind.RECORD
          ? Column.placeholder(column.name())
          : column;
    }
    return Column.of(
        column.name(),
        column.kind(),
        column.children().stream().map(TypeInference::settled).toList());
  }
}
