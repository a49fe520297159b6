package dev.troupe.app.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.app.json.Json;
import dev.troupe.net.audit.Action;
import dev.troupe.net.audit.AuditEvent;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.users.User;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Optional;

/** The text of one event: a JSON object in ASCII, which begins with its time. */
final class AuditLine {
  /** Above any line, even if each of its letters is escaped. */
  static final int MAX_BYTES = 64 << 10;

  /** The longest path of GFS fits. */
  private static final int MAX_LETTERS_OF_TEXT = 4_096;

  private static final int MAX_LETTERS = 8_000;
  private static final int MAX_ITEMS = 200;
  private static final int MAX_DETAILS = 16;

  /** Of one width, so that the order of the texts is that of the times. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private static final String START = "{\"time\":\"";
  private static final int TIME_END = START.length() + time(Instant.EPOCH).length();

  private final ObjectNode json = Json.MAPPER.createObjectNode();
  private int letters = MAX_LETTERS;
  private int items = MAX_ITEMS;
  private boolean cut;

  private AuditLine(Instant time, String node, String action) {
    json.put("time", time(time)).put("node", node).put("action", action);
  }

  static String time(Instant time) {
    return TIME.format(time);
  }

  /** Empty for text that a damaged disk has left. */
  static Optional<String> timeOf(String line) {
    try {
      return line.startsWith(START)
              && line.length() > TIME_END
              && Json.MAPPER
                  .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                  .readTree(line)
                  .isObject()
          ? Optional.of(line.substring(START.length(), TIME_END))
          : Optional.empty();
    } catch (JsonProcessingException damaged) {
      return Optional.empty();
    }
  }

  static byte[] of(Instant time, String node, AuditEvent event) {
    AuditLine line = new AuditLine(time, node, event.action().word());
    Origin origin = event.origin();
    String name = User.nameIn(origin.user());
    line.json.put("user", name.isEmpty() ? null : line.text(name));
    if (!name.equals(origin.user())) {
      line.json.put("userId", line.text(origin.user()));
    }
    line.json.put("via", line.text(origin.via()));
    line.json.put("from", origin.from().isEmpty() ? null : line.text(origin.from()));
    event.details().entrySet().stream()
        .limit(MAX_DETAILS)
        .forEach(it -> line.json.putIfAbsent(line.text(it.getKey()), line.value(it.getValue())));
    line.json.putIfAbsent(
        AuditEvent.OUTCOME,
        TextNode.valueOf(event.action() == Action.LOGIN_REFUSED ? "refused" : "done"));
    return line.bytes();
  }

  /** Stands for lines that found no space. */
  static byte[] ofLoss(Instant time, String node, long lines) {
    AuditLine line = new AuditLine(time, node, "lines-lost");
    line.json.put("lines", lines);
    return line.bytes();
  }

  private JsonNode value(Object value) {
    if (value instanceof Collection<?> all) {
      ArrayNode array = json.arrayNode();
      all.stream().limit(items).forEach(item -> array.add(text(String.valueOf(item))));
      items -= array.size();
      cut |= array.size() < all.size();
      return array;
    }
    return value instanceof Boolean || value instanceof Integer || value instanceof Long
        ? Json.MAPPER.valueToTree(value)
        : TextNode.valueOf(text(String.valueOf(value)));
  }

  /** The way through UTF-8 replaces half a surrogate pair, at which jq would stop. */
  private String text(String text) {
    int length = Math.min(text.length(), Math.min(letters, MAX_LETTERS_OF_TEXT));
    letters -= length;
    cut |= length < text.length();
    return new String(text.substring(0, length).getBytes(UTF_8), UTF_8);
  }

  /** In ASCII no text can steer a terminal, or turn the line round. */
  private byte[] bytes() {
    if (cut) {
      json.put("cut", true);
    }
    try {
      return (Json.MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII).writeValueAsString(json)
              + "\n")
          .getBytes(UTF_8);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
