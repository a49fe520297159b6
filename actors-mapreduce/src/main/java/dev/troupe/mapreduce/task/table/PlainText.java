package dev.troupe.mapreduce.task.table;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Writes plain values as text and as JSON, in the same way on every JDK. */
public final class PlainText {
  /** A number with a larger exponent keeps it in its text. */
  static final int MOST_ZEROS = 400;

  /** In seconds; so far from 1970 an instant surely has a date. */
  private static final long CENTURIES = 50_000_000_000L;

  /** A value that is written in JSON already. */
  record Json(String text) {}

  private PlainText() {}

  /** Times are as in ISO 8601, bytes in Base64, and lists and maps in JSON. */
  public static String of(Object value) {
    if (value instanceof String text) {
      return text;
    } else if (value instanceof BigDecimal number
        && Math.abs((long) number.scale()) <= MOST_ZEROS) {
      return number.toPlainString();
    } else if (value instanceof Double number) {
      return NumberOutput.toString(number.doubleValue(), true);
    } else if (value instanceof Float number) {
      return NumberOutput.toString(number.floatValue(), true);
    } else if (value instanceof LocalDateTime || value instanceof LocalTime) {
      return add(value, new StringBuilder()).toString();
    } else if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    }
    return value instanceof List || value instanceof Map ? json(value) : String.valueOf(value);
  }

  /** Adds what {@link #of} gives. */
  public static StringBuilder add(Object value, StringBuilder out) {
    if (value instanceof Long || value instanceof Integer) {
      return out.append(((Number) value).longValue());
    } else if (value instanceof LocalDate date) {
      return addDate(date, out);
    } else if (value instanceof LocalDateTime time) {
      return addTime(time.toLocalTime(), 1, addDate(time.toLocalDate(), out).append('T'));
    } else if (value instanceof LocalTime time) {
      return addTime(time, 1, out);
    } else if (value instanceof Instant time && Math.abs(time.getEpochSecond()) < CENTURIES) {
      LocalDateTime utc =
          LocalDateTime.ofEpochSecond(time.getEpochSecond(), time.getNano(), ZoneOffset.UTC);
      return addTime(utc.toLocalTime(), 3, addDate(utc.toLocalDate(), out).append('T')).append('Z');
    }
    return out.append(of(value));
  }

  /** The JDK's formatters take several times as long. */
  private static StringBuilder addDate(LocalDate date, StringBuilder out) {
    if (date.getYear() < 0 || date.getYear() > 9999) {
      return out.append(date);
    }
    addTwo(date.getYear() % 100, addTwo(date.getYear() / 100, out)).append('-');
    return addTwo(date.getDayOfMonth(), addTwo(date.getMonthValue(), out).append('-'));
  }

  /** Its fraction has as few groups of so many digits as it needs. */
  private static StringBuilder addTime(LocalTime time, int group, StringBuilder out) {
    addTwo(time.getMinute(), addTwo(time.getHour(), out).append(':')).append(':');
    addTwo(time.getSecond(), out);
    int left = time.getNano();
    for (int unit = 100_000_000, digits = 0; left > 0 || digits % group > 0; unit /= 10) {
      out.append(digits++ == 0 ? "." : "").append((char) ('0' + left / unit));
      left %= unit;
    }
    return out;
  }

  private static StringBuilder addTwo(int digits, StringBuilder out) {
    return out.append((char) ('0' + digits / 10)).append((char) ('0' + digits % 10));
  }

  public static String json(Object value) {
    StringBuilder out = new StringBuilder();
    json(value, out);
    return out.toString();
  }

  public static void json(Object value, StringBuilder out) {
    String comma = "";
    if (value == null || value instanceof Number || value instanceof Boolean) {
      add(value, out);
    } else if (value instanceof Temporal) {
      add(value, out.append('"')).append('"');
    } else if (value instanceof String text && isPlainInJson(text)) {
      out.append('"').append(text).append('"');
    } else if (value instanceof Json written) {
      out.append(written.text());
    } else if (value instanceof Map<?, ?> fields) {
      out.append('{');
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        json(of(field.getKey()), out.append(comma));
        json(field.getValue(), out.append(':'));
        comma = ",";
      }
      out.append('}');
    } else if (value instanceof List<?> elements) {
      out.append('[');
      for (Object element : elements) {
        json(element, out.append(comma));
        comma = ",";
      }
      out.append(']');
    } else {
      JsonStringEncoder.getInstance().quoteAsString(of(value), out.append('"'));
      out.append('"');
    }
  }

  private static boolean isPlainInJson(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\') {
        return false;
      }
    }
    return true;
  }
}
