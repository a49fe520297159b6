package dev.troupe.mapreduce.task.table;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Writes plain values as text and as JSON, in the same way on every JDK. */
public final class PlainText {
  /** A number with a larger exponent keeps it in its text. */
  static final int MOST_ZEROS = 400;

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
    } else if (value instanceof LocalDateTime time) {
      return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
    } else if (value instanceof LocalTime time) {
      return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
    } else if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    }
    return value instanceof List || value instanceof Map ? json(value) : String.valueOf(value);
  }

  public static String json(Object value) {
    StringBuilder out = new StringBuilder();
    json(value, out);
    return out.toString();
  }

  private static void json(Object value, StringBuilder out) {
    String comma = "";
    if (value == null || value instanceof Number || value instanceof Boolean) {
      out.append(of(value));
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
}
