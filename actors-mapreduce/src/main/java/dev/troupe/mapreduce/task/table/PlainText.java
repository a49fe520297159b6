package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.NumberOutput;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.temporal.Temporal;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Writes plain values as text and as JSON, in the same way on every JDK. */
public final class PlainText {
  /** A number with a larger exponent keeps it in its text. */
  static final int MAX_ZEROS = 400;

  /** A value that is written in JSON already. */
  record Json(String text) {}

  private PlainText() {}

  /** Times are as in ISO 8601, bytes in Base64, and lists and maps in JSON. */
  public static String of(Object value) {
    if (value instanceof String text) {
      return text;
    } else if (value instanceof BigDecimal number && Math.abs((long) number.scale()) <= MAX_ZEROS) {
      return number.toPlainString();
    } else if (value instanceof Double number) {
      return NumberOutput.toString(number.doubleValue(), true);
    } else if (value instanceof Float number) {
      return NumberOutput.toString(number.floatValue(), true);
    } else if (value instanceof Temporal time) {
      return ofTime(time);
    } else if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    }
    return value instanceof List || value instanceof Map ? json(value) : String.valueOf(value);
  }

  /** The JDK's formatters take several times as long, and leave out seconds that are 0. */
  private static String ofTime(Temporal time) {
    ByteSink out = new ByteSink(AsciiForms.MAX_BYTES);
    if (AsciiForms.writeTime(time, out)) {
      return new String(out.array(), 0, out.length(), US_ASCII);
    }
    return time instanceof LocalDateTime far
        ? far.toLocalDate() + "T" + ofTime(far.toLocalTime())
        : time.toString();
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

  /** Refuses half a character, for which the JDK would write a question mark. */
  public static byte[] utf8(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))
          && Character.isBmpCodePoint(text.codePointAt(i++))) {
        throw BadValue.of(text, "has half a character");
      }
    }
    return text.getBytes(UTF_8);
  }
}
