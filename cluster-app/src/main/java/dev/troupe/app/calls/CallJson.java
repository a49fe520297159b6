package dev.troupe.app.calls;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.troupe.mapreduce.JobStatus;
import java.util.List;

/** Turns the records in calls into JSON, and back. */
final class CallJson {

  /** No record has a null, and a node must not journal one. */
  static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .addModules(new Jdk8Module(), new JavaTimeModule())
          .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
          .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .addMixIn(JobStatus.class, OptionalInputs.class)
          .build();

  /** A node of the last release sends a status without inputs. */
  private interface OptionalInputs {
    @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.FAIL)
    @SuppressWarnings("UnusedMethod") // Jackson reads its annotation.
    List<String> inputs();
  }

  private CallJson() {}

  /** Throws an {@link IllegalArgumentException} if the JSON is missing, or of another shape. */
  static <T> T read(JsonNode json, Class<T> type) {
    return MAPPER.convertValue(present(json), type);
  }

  static <T> List<T> readList(JsonNode json, Class<T> type) {
    return MAPPER.convertValue(
        present(json), MAPPER.getTypeFactory().constructCollectionType(List.class, type));
  }

  private static JsonNode present(JsonNode json) {
    if (json == null || json.isNull()) {
      throw new IllegalArgumentException("the call lacks a value");
    }
    return json;
  }
}
