package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.io.NumberInput;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.util.Arrays;

/**
 * Reads the forms in which programs write values, straight from their bytes. Each gives what {@link
 * Scalars} makes of it; any other form is left to that.
 *
 * @param point the decimal mark
 * @param doubtsPoint whether 1.000 may be a thousand
 * @param hasTimes false if the job names formats of its own
 */
public record PlainForms(char point, boolean doubtsPoint, boolean hasTimes) {

  /** Of the numbers of JSON. */
  public static final PlainForms JSON = new PlainForms('.', false, false);

  /** Stands for another form. As a double it is a negative zero, which is no plain form. */
  public static final long NONE = Long.MIN_VALUE;

  /** A long holds so many. */
  private static final int MAX_DIGITS = 18;

  /** A double holds so many, and the powers of ten up to there, so one division rounds rightly. */
  private static final int EXACT_DIGITS = 15;

  private static final double[] TENS = {
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
  };
  private static final int LONGEST = 40;
  private static final byte[] TRUE = "true".getBytes(ISO_8859_1);
  private static final byte[] FALSE = "false".getBytes(ISO_8859_1);

  /** Null for another form. */
  Object value(Kind kind, String text) {
    if (text.length() > LONGEST) {
      return null;
    }
    byte[] bytes = text.getBytes(ISO_8859_1);
    return value(kind, bytes, 0, bytes.length);
  }

  /** Null for another form. */
  public Object value(Kind kind, byte[] bytes, int from, int to) {
    return switch (kind) {
      case INT, LONG, DOUBLE -> {
        long number = bare(kind, bytes, from, to);
        yield number == NONE ? null : boxed(kind, number);
      }
      case DECIMAL -> decimal(bytes, from, to);
      case FLOAT -> {
        BigDecimal number = decimal(bytes, from, to);
        yield number == null ? null : (Object) number.floatValue();
      }
      case BOOLEAN -> truth(bytes, from, to);
      case DATE, TIME, DATE_TIME, INSTANT ->
          hasTimes ? PlainTimes.read(kind, bytes, from, to) : null;
      default -> null;
    };
  }

  /** An int, a long, or the bits of a double; {@link #NONE} for another form. */
  public long bare(Kind kind, byte[] bytes, int from, int to) {
    if (kind == Kind.DOUBLE) {
      return Double.doubleToRawLongBits(wide(bytes, from, to));
    }
    long number = unscaled(bytes, from, to, to);
    return kind == Kind.INT && number != (int) number ? NONE : number;
  }

  /** The value of a {@link #bare} number. */
  public static Object boxed(Kind kind, long number) {
    if (kind == Kind.INT) {
      return (int) number;
    }
    return kind == Kind.LONG ? (Object) number : (Object) Double.longBitsToDouble(number);
  }

  /** The digits before and behind the point, which stands at {@code to} if there is none. */
  private long unscaled(byte[] bytes, int from, int pointAt, int to) {
    int first = from < to && bytes[from] == '-' ? from + 1 : from;
    int scale = Math.max(0, to - pointAt - 1);
    if (first >= pointAt
        || pointAt == to - 1
        || pointAt - first + scale > MAX_DIGITS
        || (doubtsPoint && scale == 3 && pointAt - first <= 3)) {
      return NONE;
    }
    long number = 0;
    for (int at = first; at < to; at++) {
      int digit = bytes[at] - '0';
      if (digit >= 0 && digit <= 9) {
        number = 10 * number + digit;
      } else if (at != pointAt) {
        return NONE;
      }
    }
    return first == from ? number : number == 0 ? NONE : -number;
  }

  private int pointIn(byte[] bytes, int from, int to) {
    int at = from;
    while (at < to && bytes[at] != point) {
      at++;
    }
    return at;
  }

  private BigDecimal decimal(byte[] bytes, int from, int to) {
    int pointAt = pointIn(bytes, from, to);
    long unscaled = unscaled(bytes, from, pointAt, to);
    return unscaled == NONE ? null : BigDecimal.valueOf(unscaled, Math.max(0, to - pointAt - 1));
  }

  /** A negative zero for another form. */
  private double wide(byte[] bytes, int from, int to) {
    int pointAt = pointIn(bytes, from, to);
    if (to - from <= EXACT_DIGITS) {
      long unscaled = unscaled(bytes, from, pointAt, to);
      return unscaled == NONE ? -0.0 : unscaled / TENS[Math.max(0, to - pointAt - 1)];
    } else if (point != '.' || to - from > LONGEST || !hasOnlyDigits(bytes, from, pointAt, to)) {
      return -0.0;
    }
    double number = NumberInput.parseDouble(new String(bytes, from, to - from, ISO_8859_1), true);
    return number == 0 ? -0.0 : number;
  }

  /** But for its sign and its point. */
  private static boolean hasOnlyDigits(byte[] bytes, int from, int pointAt, int to) {
    for (int at = bytes[from] == '-' ? from + 1 : from; at < to; at++) {
      if ((bytes[at] < '0' || bytes[at] > '9') && at != pointAt) {
        return false;
      }
    }
    return pointAt < to;
  }

  private static Boolean truth(byte[] bytes, int from, int to) {
    boolean truth = to - from == TRUE.length;
    byte[] word = truth ? TRUE : FALSE;
    boolean same =
        to - from == word.length
            && (bytes[from] | ' ') == word[0] // Python begins with a capital
            && Arrays.equals(bytes, from + 1, to, word, 1, word.length);
    return same ? Boolean.valueOf(truth) : null;
  }
}
