package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.scan.JsonScanner;
import dev.troupe.mapreduce.task.scan.Window;
import java.util.function.Function;

/** One value of JSON in each line. Blank lines are no records. */
final class JsonLinesReader implements RecordReader<Long, JsonValue> {

  private final LineReader lines;
  private final Function<String, JsonValue> json;
  private final BadInput bad;
  private JsonValue value;

  JsonLinesReader(LineReader lines, Function<String, JsonValue> json, BadInput bad) {
    this.json = json;
    this.lines = lines;
    this.bad = bad;
  }

  @Override
  public boolean next() {
    while (lines.next()) {
      // Files that were joined keep their byte-order marks (RFC 8259, §8.1 lets us ignore them).
      String line = lines.value().startsWith("\ufeff") ? lines.value().substring(1) : lines.value();
      if (line.isBlank()) {
        bad.count(Counters.BLANK_LINES);
      } else if (parses(line)) {
        return true;
      }
    }
    return false;
  }

  /** Reads a table's plain rows in this reader's place; null if the file has none. */
  JsonScanner scanner() {
    Window window = lines.window();
    return window == null ? null : new JsonScanner(window);
  }

  private boolean parses(String line) {
    try {
      value = json.apply(line);
      return true;
    } catch (IllegalArgumentException e) {
      bad.found(lines.place(), "this line is no JSON: " + e.getMessage() + BadInput.HOW_TO_SKIP);
      return false;
    }
  }

  @Override
  public String where() {
    return lines.where();
  }

  @Override
  public Long key() {
    return lines.key();
  }

  @Override
  public JsonValue value() {
    return value;
  }

  @Override
  public long bytesRead() {
    return lines.bytesRead();
  }

  @Override
  public void close() {
    lines.close();
  }
}
