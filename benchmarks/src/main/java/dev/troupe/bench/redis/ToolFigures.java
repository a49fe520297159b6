package dev.troupe.bench.redis;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What redis-benchmark tells of one test with {@code --csv}: since release 6.2 a line with the
 * columns' names, and one for each test.
 *
 * @param perSecond answered requests a second
 * @param p50Millis half of the latencies are at most this; redis-benchmark takes the time from
 *     sending a pipeline to the first of its replies, for each command in it
 * @param p99Millis likewise 99 of 100
 * @param maxMillis the longest
 */
public record ToolFigures(double perSecond, double p50Millis, double p99Millis, double maxMillis) {

  private static final String TEST = "test";

  /**
   * Reads the line of a test.
   *
   * @param csv what was said on standard output
   * @throws IOException if the test, or a column, is not there
   */
  static ToolFigures of(String csv, String test) throws IOException {
    List<List<String>> lines = csv.lines().map(ToolFigures::cells).toList();
    List<String> names =
        lines.stream()
            .filter(cells -> cells.get(0).equals(TEST))
            .findFirst()
            .orElseThrow(() -> bad("no line with the columns' names (it is of 6.2 or later)", csv));
    List<String> values =
        lines.stream()
            .filter(cells -> cells.get(0).equals(test))
            .findFirst()
            .orElseThrow(() -> bad("nothing about " + test, csv));
    Map<String, String> row = new HashMap<>();
    for (int i = 0; i < Math.min(names.size(), values.size()); i++) {
      row.put(names.get(i), values.get(i));
    }
    return new ToolFigures(
        number(row, "rps", csv),
        number(row, "p50_latency_ms", csv),
        number(row, "p99_latency_ms", csv),
        number(row, "max_latency_ms", csv));
  }

  /** One of several tests that ran one after the other. */
  record Part(long requests, ToolFigures told) {}

  /** The rate of all parts; their percentiles cannot be joined, so these are the parts' means. */
  static ToolFigures together(List<Part> parts) {
    if (parts.size() == 1) {
      return parts.get(0).told();
    }
    double requests = 0;
    double seconds = 0;
    double p50 = 0;
    double p99 = 0;
    double max = 0;
    for (Part part : parts) {
      requests += (double) part.requests();
      seconds += (double) part.requests() / part.told().perSecond();
      p50 += (double) part.requests() * part.told().p50Millis();
      p99 += (double) part.requests() * part.told().p99Millis();
      max = Math.max(max, part.told().maxMillis());
    }
    return new ToolFigures(requests / seconds, p50 / requests, p99 / requests, max);
  }

  /** No cell of its has a comma in it. */
  private static List<String> cells(String line) {
    return Arrays.stream(line.strip().split(",", -1))
        .map(cell -> cell.replace("\"", "").strip())
        .toList();
  }

  private static double number(Map<String, String> row, String column, String csv)
      throws IOException {
    String value = row.get(column);
    try {
      double number = Double.parseDouble(value == null ? "" : value);
      if (Double.isFinite(number)) {
        return number;
      }
      throw bad("no number as " + column, csv);
    } catch (NumberFormatException e) {
      throw bad("no number as " + column, csv);
    }
  }

  private static IOException bad(String what, String csv) {
    return new IOException("redis-benchmark --csv says " + what + ": " + csv.strip());
  }
}
