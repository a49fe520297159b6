package dev.troupe.aurora.postgres.values;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.troupe.aurora.postgres.wire.PgError;
import java.io.IOException;
import java.util.List;

/** Reads a parameter that was described as JSON, so that a client tells 7 from "7". */
public final class JsonArgument {
  private static final JsonFactory JSON = new JsonFactory();

  private JsonArgument() {}

  /** The value's forms for {@code Binding}. An object or an array stays JSON's text. */
  public static List<Object> forms(String json) {
    try (JsonParser parser = JSON.createParser(json)) {
      JsonToken first = parser.nextToken();
      if (first == null
          || first == JsonToken.VALUE_NULL
          || json.startsWith("{\"type\":\"Buffer\",")) {
        throw new PgError(
            "42P18",
            "a parameter without a type takes no bytes, NaN or Infinity; CAST it AS BLOB or AS REAL");
      }
      return switch (first) {
        case VALUE_STRING -> List.of(parser.getText());
        case VALUE_TRUE, VALUE_FALSE -> List.of(parser.getBooleanValue() ? 1L : 0L, json);
        case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> List.of(Reading.number(json));
        default -> List.of(json);
      };
    } catch (IOException e) {
      throw new PgError("22P02", "a parameter that was described as JSON is not JSON");
    }
  }
}
