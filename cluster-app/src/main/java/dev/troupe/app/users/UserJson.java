package dev.troupe.app.users;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.troupe.app.json.Json;

/** The JSON of users in requests, backups and seed files. */
final class UserJson {
  private UserJson() {}

  static String write(Object value) {
    try {
      return Json.MAPPER.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Unknown fields are skipped. The parser's own message would quote hashes. */
  static <T> T read(String json, Class<T> type) {
    try {
      T value =
          Json.MAPPER
              .readerFor(type)
              .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
              .readValue(json);
      if (value != null) {
        return value;
      }
    } catch (JsonProcessingException e) {
      if (e.getCause() instanceof IllegalArgumentException invalid) {
        throw invalid;
      }
    }
    throw new IllegalArgumentException("this is not the JSON of Troupe's users");
  }
}
