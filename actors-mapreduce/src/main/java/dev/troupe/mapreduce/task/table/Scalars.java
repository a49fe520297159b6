package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Base64;
import java.util.Locale;

/**
 * Converts a plain value to another scalar type. Only a fraction that becomes a float or double is
 * rounded.
 */
public final class Scalars {
  /** From here on a double has lost digits of a whole number. */
  private static final double EXACT_DOUBLES = 0x1p53;

  final NumberParser numbers;
  final TimeParser times;
  final Rows.Syntax syntax;
  private final PlainForms plain;

  public Scalars(Parameters parameters, Rows.Syntax syntax) {
    this.syntax = syntax;
    numbers = new NumberParser(parameters, syntax);
    times = new TimeParser(parameters);
    plain = numbers.plainForms(!times.hasOwnFormats());
  }

  Scalars(Scalars other, Rows.Syntax syntax) {
    this.syntax = syntax;
    numbers = other.numbers;
    times = other.times;
    plain = other.plain;
  }

  /** Those of the file's texts. */
  public PlainForms plainForms() {
    return plain;
  }

  /** Throws a {@link BadValue} if the value does not fit. */
  public Object convert(Object value, Kind kind) {
    if (value.getClass() == kind.plain) {
      return value;
    }
    Object quick = value instanceof String text ? plain.value(kind, text) : null;
    return quick != null ? quick : convertAnyForm(value, kind);
  }

  Object convertAnyForm(Object value, Kind kind) {
    Object converted;
    try {
      converted =
          switch (kind) {
            case STRING -> value instanceof byte[] bytes ? text(bytes) : PlainText.of(value);
            case BYTES -> value instanceof String text ? bytes(text) : null;
            case BOOLEAN -> truth(trimmed(PlainText.of(value)));
            case INT, LONG, DECIMAL, FLOAT, DOUBLE ->
                number(
                    value instanceof String text
                        ? numbers.parse(trimmed(text), kind == Kind.INT || kind == Kind.LONG)
                        : value,
                    kind);
            default ->
                time(value instanceof String text ? times.parse(trimmed(text), kind) : value, kind);
          };
    } catch (ArithmeticException | NumberFormatException | DateTimeException outOfRange) {
      converted = null;
    }
    if (!kind.plain.isInstance(converted)) {
      throw BadValue.of(value, "does not fit the type " + kind.plain.getSimpleName());
    }
    return converted;
  }

  /** Whether the value is this double or float, printed with any number of digits. */
  boolean keepsDigits(Number rounded, Object value) {
    Object number = value instanceof String text ? numbers.parse(trimmed(text), false) : value;
    if (number instanceof Double wide && Double.isFinite(wide)) {
      return wide == rounded.doubleValue() || decimal(wide).compareTo(decimal(rounded)) == 0;
    }
    if (!(number instanceof BigDecimal exact) || exact.compareTo(decimal(rounded)) == 0) {
      return true;
    }
    return new BigDecimal(rounded.doubleValue()).subtract(exact).abs().compareTo(exact.ulp()) < 0;
  }

  static String trimmed(String text) {
    return text.replace('\u00a0', ' ').strip();
  }

  private static String text(byte[] bytes) {
    if (Rows.text(bytes) instanceof String text) {
      return text;
    }
    throw new BadValue("the value is not in UTF-8; declare the column as byte[]");
  }

  private byte[] bytes(String text) {
    try {
      return syntax == Rows.Syntax.BINARY ? text.getBytes(UTF_8) : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw BadValue.of(text, "is not in Base64");
    }
  }

  private static Boolean truth(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "yes", "y", "1" -> true;
      case "false", "f", "no", "n", "0" -> false;
      default -> null;
    };
  }

  private static Object number(Object value, Kind kind) {
    if (!(value instanceof Number number)) {
      return null;
    }
    return switch (kind) {
      case INT -> Math.toIntExact(whole(number));
      case LONG -> whole(number);
      case DECIMAL -> decimal(number);
      case FLOAT -> ifClose(number.floatValue(), number);
      default -> ifClose(number.doubleValue(), number);
    };
  }

  private static Number ifClose(Number rounded, Number exact) {
    boolean close =
        isWhole(exact)
            ? rounded.longValue() == exact.longValue()
            : Double.isFinite(rounded.doubleValue())
                || (!(exact instanceof BigDecimal) && !Double.isFinite(exact.doubleValue()));
    return close ? rounded : null;
  }

  private static boolean isWhole(Number number) {
    return number instanceof Long || number instanceof Integer;
  }

  /** pandas stores whole numbers as doubles once one is missing. */
  private static long whole(Number number) {
    if (number instanceof BigDecimal decimal) {
      return decimal.longValueExact();
    }
    double value = number.doubleValue();
    if (!isWhole(number) && (Math.rint(value) != value || Math.abs(value) > EXACT_DOUBLES)) {
      throw new ArithmeticException();
    }
    return number.longValue();
  }

  private static BigDecimal decimal(Number number) {
    if (number instanceof BigDecimal decimal) {
      return decimal;
    }
    return isWhole(number)
        ? BigDecimal.valueOf(number.longValue())
        : new BigDecimal(PlainText.of(number));
  }

  /** pandas and spreadsheets store a date as its midnight. */
  private Object time(Object value, Kind kind) {
    if (value.getClass() == kind.plain || kind == Kind.TIME) {
      return value;
    } else if (value instanceof Instant instant) {
      return time(LocalDateTime.ofInstant(instant, times.zoneFor(value)), kind);
    } else if (value instanceof LocalDate date) {
      return kind == Kind.INSTANT
          ? date.atStartOfDay(times.zoneFor(value)).toInstant()
          : time(date.atStartOfDay(), kind);
    } else if (value instanceof LocalDateTime local && kind == Kind.INSTANT) {
      ZoneId zone = times.zoneFor(value);
      if (zone.getRules().getValidOffsets(local).size() != 1) {
        throw BadValue.of(
            value,
            "falls into a change of the clocks in "
                + zone
                + "; name an offset, as in -D input.time-zone=+01:00, or declare the column as LocalDateTime");
      }
      return local.atZone(zone).toInstant();
    }
    return value instanceof LocalDateTime local && local.toLocalTime().equals(LocalTime.MIDNIGHT)
        ? local.toLocalDate()
        : null;
  }
}
