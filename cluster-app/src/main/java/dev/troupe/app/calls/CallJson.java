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
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.util.ByteString;

/**
 * A call's form at a {@link Gateway}. It is a POST to the method's name, in small letters with
 * hyphens. The body is a JSON array of the arguments, a line feed, and the bytes of a last argument
 * of type {@link ByteString}. Readers pass over fields that they do not know, so commands and nodes
 * may be of different releases as long as methods keep their names and parameters.
 */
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

  static String path(String role, Method method) {
    String name = method.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    return "/" + role + "/" + name;
  }

  static ByteString body(Call call) throws IOException {
    List<Object> arguments = new ArrayList<>(call.arguments());
    ByteString bytes = ByteString.emptyByteString();
    if (!arguments.isEmpty() && arguments.get(arguments.size() - 1) instanceof ByteString last) {
      bytes = last;
      arguments.remove(arguments.size() - 1);
    }
    return ByteString.fromString(MAPPER.writeValueAsString(arguments) + "\n").concat(bytes);
  }

  /** The reverse of {@link #body}. */
  static Call call(Method method, ByteString body) throws IOException {
    int end = body.indexOf((byte) '\n', 0);
    if (end < 0) {
      throw new IllegalArgumentException("a call is a line of JSON and its bytes");
    }
    JsonNode line = MAPPER.readTree(body.take(end).toArray());
    List<Object> arguments = new ArrayList<>();
    for (Type type : method.getGenericParameterTypes()) {
      arguments.add(
          type.equals(ByteString.class)
              ? body.drop(end + 1)
              : read(line.get(arguments.size()), type));
    }
    return new Call(method, arguments);
  }

  /** Throws an {@link IllegalArgumentException} if the JSON is missing, or of another shape. */
  static Object read(JsonNode json, Type type) {
    return MAPPER.convertValue(present(json), MAPPER.constructType(type));
  }

  private static JsonNode present(JsonNode json) {
    if (json == null || json.isNull()) {
      throw new IllegalArgumentException("the call lacks a value");
    }
    return json;
  }
}
