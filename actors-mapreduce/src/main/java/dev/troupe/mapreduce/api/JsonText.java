package dev.troupe.mapreduce.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Converts between JSON and {@linkplain JsonValue#plain Java's own types}. No type of Jackson
 * leaves this class, so a job may bring another version of it.
 */
final class JsonText {

  /**
   * Python and Spark write and read NaN and Infinity. The limit on a line bounds its strings, and
   * Jackson's own limits bound depth and numbers.
   */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
          .build();

  private static final String ONE_VALUE = "each line must have one whole value";

  private JsonText() {}

  static Object parse(String line, boolean strict) {
    try (JsonParser parser = JSON.createParser(line)) {
      if (parser.nextToken() == null) {
        throw new IllegalArgumentException(ONE_VALUE + ", and this has none");
      }
      Object value = read(parser, strict);
      if (parser.nextToken() != null) {
        throw new IllegalArgumentException(ONE_VALUE + ", and this has several");
      }
      return value;
    } catch (JsonEOFException e) {
      throw new IllegalArgumentException(ONE_VALUE + ", and this ends too early", e);
    } catch (JsonProcessingException e) {
      String column = e.getLocation() == null ? "" : ", in column " + e.getLocation().getColumnNr();
      throw new IllegalArgumentException(withoutAdviceOnJackson(e) + column, e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String withoutAdviceOnJackson(JsonProcessingException e) {
    return e.getOriginalMessage()
        .replaceFirst("(?s)(: enable `| \\(for \\w+ starting at| \\(not recognized as).*", "");
  }

  private static Object read(JsonParser parser, boolean strict) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> readObject(parser, strict);
      case START_ARRAY -> readArray(parser, strict);
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber(parser);
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      default -> null;
    };
  }

  private static Map<String, Object> readObject(JsonParser parser, boolean strict)
      throws IOException {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      parser.nextToken();
      int names = fields.size();
      Object value = read(parser, strict);
      Object earlier = fields.put(name, value);
      if (strict && fields.size() == names && !Objects.equals(earlier, value)) {
        throw new IllegalArgumentException(
            "the field '%s' has two values; -D input.duplicate-fields=last takes the last"
                .formatted(name));
      }
    }
    return Collections.unmodifiableMap(fields);
  }

  private static List<Object> readArray(JsonParser parser, boolean strict) throws IOException {
    List<Object> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(read(parser, strict));
    }
    return Collections.unmodifiableList(elements);
  }

  private static Number readNumber(JsonParser parser) throws IOException {
    if (parser.isNaN()) {
      return parser.getDoubleValue();
    }
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
        && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
      return parser.getLongValue();
    }
    return parser.getDecimalValue();
  }

  static String write(Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      write(value, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  private static void write(Object value, JsonGenerator out) throws IOException {
    if (value instanceof Map<?, ?> fields) {
      out.writeStartObject();
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        out.writeFieldName((String) field.getKey());
        write(field.getValue(), out);
      }
      out.writeEndObject();
    } else if (value instanceof List<?> elements) {
      out.writeStartArray();
      for (Object element : elements) {
        write(element, out);
      }
      out.writeEndArray();
    } else {
      // Without a codec, Jackson writes strings, numbers, booleans and null itself.
      out.writeObject(value);
    }
  }
}
