package dev.troupe.app.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Reads the JSON that every command needs. To make {@link Json#MAPPER} loads 300 classes more. */
public final class JsonTrees {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private JsonTrees() {}

  /** The mapper's tree. It is asked itself for all but objects, arrays, strings and ints. */
  public static JsonNode read(String text) throws IOException {
    try (JsonParser in = new JsonFactory().createParser(text)) {
      return in.nextToken() == null ? NODES.missingNode() : value(in);
    }
  }

  private static JsonNode value(JsonParser in) throws IOException {
    if (in.hasToken(JsonToken.START_OBJECT)) {
      ObjectNode object = NODES.objectNode();
      for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
        in.nextToken();
        object.set(name, value(in));
      }
      return object;
    } else if (in.hasToken(JsonToken.START_ARRAY)) {
      ArrayNode array = NODES.arrayNode();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        array.add(value(in));
      }
      return array;
    } else if (in.hasToken(JsonToken.VALUE_STRING)) {
      return NODES.textNode(in.getText());
    }
    return in.hasToken(JsonToken.VALUE_NUMBER_INT)
            && in.getNumberType() == JsonParser.NumberType.INT
        ? NODES.numberNode(in.getIntValue())
        : Json.MAPPER.readTree(in.getText());
  }
}
