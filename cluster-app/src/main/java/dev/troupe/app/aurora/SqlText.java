package dev.troupe.app.aurora;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.ops.TextTable;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The answers of {@link SqlClient}, for people. */
@InternalApi
public final class SqlText {
  private SqlText() {}

  /** A table for each statement that gives rows, and the sum of the changes. */
  public static String results(JsonNode answer) {
    StringJoiner text = new StringJoiner("\n");
    long changes = 0;
    for (JsonNode result : answer.path("results")) {
      changes += result.path("changes").asLong();
      if (!result.path("columns").isEmpty()) {
        List<List<String>> rows = new ArrayList<>(List.of(cells(result.path("columns"))));
        result.path("rows").forEach(row -> rows.add(cells(row)));
        text.add(TextTable.of(rows) + "(" + rows(rows.size() - 1) + ")\n");
      }
    }
    if (changes > 0) {
      text.add(rows(changes) + " changed\n");
    }
    return text.length() == 0 ? "OK\n" : text.toString();
  }

  private static String rows(long count) {
    return count + (count == 1 ? " row" : " rows");
  }

  private static List<String> cells(JsonNode row) {
    List<String> cells = new ArrayList<>();
    row.forEach(value -> cells.add(cell(value)));
    return cells;
  }

  private static String cell(JsonNode value) {
    if (value.isObject()) {
      byte[] blob = Base64.getDecoder().decode(value.path("base64").asText());
      return "x'" + HexFormat.of().formatHex(blob) + "'";
    }
    return value.isNull() ? "NULL" : value.asText();
  }

  /** The writer, the replicas and each segment. */
  public static String volume(JsonNode volume) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("GROUP", "SEGMENT", "NODE", "ZONE", "STATE", "SCL", "MERGED", "REDO BYTES"));
    for (JsonNode group : volume.path("groups")) {
      for (JsonNode segment : group.path("segments")) {
        Stream<JsonNode> own =
            Stream.of("id", "node", "zone", "state", "scl", "merged", "redoBytes")
                .map(segment::path);
        rows.add(
            Stream.concat(Stream.of(group.path("number")), own).map(JsonNode::asText).toList());
      }
    }
    StringBuilder text = new StringBuilder(TextTable.of(rows));
    text.append(
        "\nwriter %s: %s, epoch %s, VCL %s, VDL %s\n"
            .formatted(
                volume.path("writer").asText("-"),
                volume.path("writerState").asText(),
                volume.path("epoch"),
                volume.path("vcl"),
                volume.path("vdl")));
    for (JsonNode replica : volume.path("replicas")) {
      text.append(
          "replica %s: %s, %s records and %s ms behind\n"
              .formatted(
                  replica.path("node").asText(),
                  replica.path("state").asText(),
                  replica.path("lag"),
                  replica.path("lagMillis")));
    }
    return text + (volume.path("settled").asBoolean() ? "settled\n" : "not settled\n");
  }
}
