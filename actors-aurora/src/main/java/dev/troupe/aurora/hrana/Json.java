package dev.troupe.aurora.hrana;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;

/** Hrana's shared structures as JSON. What a client has got wrong is a {@link Refusal}. */
final class Json {
  /** A tree takes many times the memory of its text, so its size has a limit of its own. */
  static final int MAX_TOKENS = 1_000_000;

  static final ObjectMapper MAPPER =
      new ObjectMapper(
              JsonFactory.builder()
                  .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(64)
                          .maxTokenCount(MAX_TOKENS)
                          .maxStringLength(Integer.MAX_VALUE)
                          .build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  /** By SQLite's primary result codes. */
  private static final List<String> CODES =
      List.of(
          ("OK ERROR INTERNAL PERM ABORT BUSY LOCKED NOMEM READONLY INTERRUPT IOERR CORRUPT"
                  + " NOTFOUND FULL CANTOPEN PROTOCOL EMPTY SCHEMA TOOBIG CONSTRAINT MISMATCH"
                  + " MISUSE NOLFS AUTH FORMAT RANGE NOTADB")
              .split(" "));

  private Json() {}

  static JsonNode parse(InputStream body) {
    try {
      return MAPPER.readTree(body);
    } catch (IOException e) {
      String why = e instanceof JsonProcessingException it ? it.getOriginalMessage() : "" + e;
      throw Refusal.malformed("the body is no JSON, or too large: " + why);
    }
  }

  static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  static String text(JsonNode parent, String field) {
    return demand(parent.path(field).isTextual(), parent, field, "a string").textValue();
  }

  static int integer(JsonNode parent, String field) {
    return demand(parent.path(field).isInt(), parent, field, "an integer").intValue();
  }

  static JsonNode array(JsonNode parent, String field) {
    return demand(parent.path(field).isArray(), parent, field, "an array");
  }

  static JsonNode optionalArray(JsonNode parent, String field) {
    return parent.hasNonNull(field) ? array(parent, field) : MAPPER.createArrayNode();
  }

  private static JsonNode demand(boolean good, JsonNode parent, String field, String kind) {
    if (!good) {
      throw Refusal.malformed("\"" + field + "\" must be " + kind);
    }
    return parent.get(field);
  }

  static Object value(JsonNode value) {
    try {
      return switch (text(value, "type")) {
        case "null" -> null;
        case "integer" -> Long.valueOf(value.path("value").asText());
        case "float" ->
            demand(value.path("value").isNumber(), value, "value", "a number").doubleValue();
        case "text" -> text(value, "value");
        case "blob" -> Base64.getDecoder().decode(text(value, "base64"));
        default -> throw Refusal.malformed("a value has an unknown type");
      };
    } catch (IllegalArgumentException e) {
      throw Refusal.malformed(
          "an integer has more than 64 bits or is none, or a blob is no Base64");
    }
  }

  static ArrayNode row(List<Object> values) {
    ArrayNode row = MAPPER.createArrayNode();
    for (Object value : values) {
      ObjectNode out = row.addObject();
      if (value instanceof Long integer) {
        out.put("type", "integer").put("value", integer.toString());
      } else if (value instanceof Double real && real.isInfinite()) {
        // JSON has no infinity, but readers take this for it.
        out.put("type", "float").putRawValue("value", new RawValue(real < 0 ? "-9e999" : "9e999"));
      } else if (value instanceof Double real) {
        out.put("type", "float").put("value", real);
      } else if (value instanceof String text) {
        out.put("type", "text").put("value", text);
      } else if (value instanceof byte[] blob) {
        out.put("type", "blob")
            .put("base64", Base64.getEncoder().withoutPadding().encodeToString(blob));
      } else {
        out.put("type", "null");
      }
    }
    return row;
  }

  static ArrayNode columns(List<SqlColumn> columns) {
    ArrayNode all = MAPPER.createArrayNode();
    columns.forEach(
        it -> all.addObject().put("name", it.name()).put("decltype", orNull(it.declaredType())));
    return all;
  }

  static ObjectNode counts(SqlResult result) {
    return object()
        .put("affected_row_count", result.changes())
        .put("last_insert_rowid", Long.toString(result.lastInsertRowid()));
  }

  /** The rows become trees only one at a time, while they are written. */
  static ObjectNode result(SqlResult result) {
    Iterator<ArrayNode> rows = result.rows().stream().map(Json::row).iterator();
    ObjectNode out = counts(result).set("cols", columns(result.columns()));
    return out.putPOJO("rows", rows);
  }

  static ObjectNode description(SqlDescription description) {
    ObjectNode out = object().set("cols", columns(description.columns()));
    ArrayNode parameters = out.putArray("params");
    description.parameters().forEach(name -> parameters.addObject().put("name", orNull(name)));
    return out.put("is_explain", description.explain()).put("is_readonly", description.readOnly());
  }

  private static String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  /** Of a {@link Refusal} or a {@link SqlException}. */
  static ObjectNode error(RuntimeException failure) {
    String code = failure instanceof SqlException sql ? code(sql) : ((Refusal) failure).code;
    return object().put("message", failure.getMessage()).put("code", code);
  }

  private static String code(SqlException failure) {
    int primary = failure.code() & 0xff;
    return switch (failure.reason()) {
      case TRANSACTION_LOST, UNAVAILABLE, UNKNOWN_OUTCOME -> failure.reason().name();
      default -> "SQLITE_" + CODES.get(primary < CODES.size() ? primary : 1);
    };
  }
}
