package dev.troupe.app.aurora;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.Screen;
import dev.troupe.app.TextTable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The answers of {@link SqlClient}, for people. */
public final class SqlText {
  private final PrintWriter out;
  private final Screen screen;
  private long statements;
  private long changes;
  private boolean hasPrinted;
  private long streamedRows;

  /** For the results of one script. */
  public SqlText(PrintWriter out, Screen screen) {
    this.out = out;
    this.screen = screen;
  }

  /** Prints a statement's rows, if it has columns. */
  public void print(JsonNode result) {
    if (streamedRows > 0 || result.path("more").asBoolean()) {
      printBatch(result);
      return;
    }
    changes += result.path("changes").asLong();
    statements++;
    if (!result.path("columns").isEmpty()) {
      paragraph(table(result));
    } else if (statements > 1) {
      screen.progress(statements + " statements", statements + " statements");
    }
  }

  /** Each batch of a large result has its own widths, and only the first one the names. */
  private void printBatch(JsonNode batch) {
    String text = lines(batch);
    if (streamedRows == 0) {
      paragraph(text);
    } else {
      out.print(text.substring(text.indexOf('\n') + 1));
    }
    streamedRows += batch.path("rows").size();
    if (!batch.path("more").asBoolean()) {
      out.print("(" + rows(streamedRows) + ")\n");
      streamedRows = 0;
      statements++;
    }
    out.flush();
  }

  /** Prints the sum of the changes. */
  public void finish() {
    if (changes > 0 || !hasPrinted) {
      paragraph(changes > 0 ? rows(changes) + " changed\n" : "OK\n");
    }
  }

  private void paragraph(String text) {
    screen.clear();
    out.print(hasPrinted ? "\n" + text : text);
    out.flush();
    hasPrinted = true;
  }

  /** A statement's rows below the names of their columns. */
  public static String table(JsonNode result) {
    return lines(result) + "(" + rows(result.path("rows").size()) + ")\n";
  }

  private static String lines(JsonNode result) {
    List<List<String>> rows = new ArrayList<>(List.of(cells(result.path("columns"))));
    result.path("rows").forEach(row -> rows.add(cells(row)));
    return TextTable.of(rows);
  }

  private static String rows(long count) {
    return count + (count == 1 ? " row" : " rows");
  }

  private static List<String> cells(JsonNode row) {
    return row.valueStream().map(SqlText::cell).toList();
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
    if (volume.hasNonNull("problem")) {
      text.append(volume.path("problem").asText()).append('\n');
    }
    return text + (volume.path("settled").asBoolean() ? "settled\n" : "not settled\n");
  }

  /** The commits that an accepted loss keeps, and those that may be missing. */
  public static String loss(JsonNode loss) {
    String survivors = String.join(", ", cells(loss.path("survivors")));
    String lost = String.join(", ", cells(loss.path("lost")));
    return String.join(
        "\n",
        "Kept: each transaction up to LSN %s, from the segments of %s."
            .formatted(loss.path("keptLsn"), survivors),
        loss.path("certain").asBoolean()
            ? "Missing: the commits after it, at least up to LSN %s."
                .formatted(loss.path("durableLsn"))
            : "May be missing: later commits that reached only %s, in the last moments or while a survivor was away. None is known."
                .formatted(lost),
        loss.path("accepted").asBoolean()
            ? "Accepted. Writes go on when the pages are copied; see `troupe sql status`. If %s return, their old segments are deleted."
                .formatted("the folders of " + lost)
            : "Nothing was changed.",
        "");
  }
}
