package dev.troupe.mapreduce.api;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.annotation.InternalApi;

/**
 * A line of {@link InputKind#JSON_LINES}, or a value within it. The methods {@code as...} throw an
 * {@link IllegalArgumentException} that names the field if the value has another type.
 */
public final class JsonValue {

  private static final int LONGEST_SHOWN = 60;

  /** A number with a larger exponent keeps it in its text. */
  private static final int MAX_ZEROS = 400;

  private final Object value;

  /** The field or index that the value was got by; null for a whole line. */
  private final Object name;

  /** Null for a part of a line. */
  private final String line;

  private JsonValue(Object value, Object name, String line) {
    this.value = value;
    this.name = name;
    this.line = line;
  }

  /**
   * Parses a line.
   *
   * @throws IllegalArgumentException unless it is one value of JSON
   */
  public static JsonValue parse(String line) {
    return new JsonValue(JsonText.parse(line, false), null, line);
  }

  /** Parses a line, and also refuses an object that has one name with two different values. */
  @InternalApi
  public static JsonValue parseUnambiguous(String line) {
    return new JsonValue(JsonText.parse(line, true), null, line);
  }

  /** A field of this object. It {@link #isNull} if it is missing, or if this is no object. */
  public JsonValue get(String field) {
    return new JsonValue(value instanceof Map<?, ?> map ? map.get(field) : null, field, null);
  }

  /** An element of this array. It {@link #isNull} if it is missing, or if this is no array. */
  public JsonValue get(int index) {
    Object element =
        value instanceof List<?> list && index >= 0 && index < list.size() ? list.get(index) : null;
    return new JsonValue(element, index, null);
  }

  /** Whether this is {@code null} or missing. */
  public boolean isNull() {
    return value == null;
  }

  /** A string, or the text of a number or a boolean. */
  public String asString() {
    if (value == null || value instanceof Map || value instanceof List) {
      throw isNo("string");
    }
    // BigDecimal would write 0.0000001 as 1E-7.
    return value instanceof BigDecimal decimal && Math.abs((long) decimal.scale()) <= MAX_ZEROS
        ? decimal.toPlainString()
        : value.toString();
  }

  /** A whole number within the range of {@code long}; nothing is rounded. */
  public long asLong() {
    if (value instanceof BigDecimal decimal) {
      try {
        return decimal.longValueExact();
      } catch (ArithmeticException e) {
        throw isNo("long");
      }
    }
    return as(Long.class, "long");
  }

  public double asDouble() {
    return as(Number.class, "number").doubleValue();
  }

  public boolean asBoolean() {
    return as(Boolean.class, "boolean");
  }

  /** The elements of an array. */
  public List<JsonValue> asList() {
    List<?> elements = as(List.class, "array");
    return elements.stream().map(element -> new JsonValue(element, name, null)).toList();
  }

  /** The fields of an object, in their order. */
  public Map<String, JsonValue> asMap() {
    Map<?, ?> plain = as(Map.class, "object");
    Map<String, JsonValue> fields = new LinkedHashMap<>();
    plain.forEach((key, field) -> fields.put((String) key, new JsonValue(field, key, null)));
    return Collections.unmodifiableMap(fields);
  }

  /**
   * The value in Java's own types: a {@code Map}, {@code List}, {@code String}, {@code Boolean},
   * {@code Long}, {@code BigDecimal} for other numbers, {@code Double} for NaN and the infinities,
   * or null.
   */
  public Object plain() {
    return value;
  }

  private <T> T as(Class<T> type, String what) {
    if (!type.isInstance(value)) {
      throw isNo(what);
    }
    return type.cast(value);
  }

  private IllegalArgumentException isNo(String what) {
    String shown = value == null ? "null or missing" : toString();
    if (shown.length() > LONGEST_SHOWN) {
      shown = shown.substring(0, shown.offsetByCodePoints(LONGEST_SHOWN, -1)) + "...";
    }
    return new IllegalArgumentException(
        "%s is no %s, but %s".formatted(name == null ? "the line" : "'" + name + "'", what, shown));
  }

  /** The value as JSON; a whole line is as it was in its file. */
  @Override
  public String toString() {
    return line != null ? line : JsonText.write(value);
  }
}
