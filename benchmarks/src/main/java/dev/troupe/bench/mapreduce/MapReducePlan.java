package dev.troupe.bench.mapreduce;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What is measured.
 *
 * @param bytes of each input of text
 * @param rows of the larger table
 * @param lineItems about so many rows has the largest table of the queries
 * @param inputs where the generated inputs are
 * @param folder where servers write; deleted at the end if all went well
 */
public record MapReducePlan(
    List<JobKind> works,
    long bytes,
    long rows,
    long lineItems,
    Method method,
    Path inputs,
    Path folder) {

  /** Reduce tasks, in all systems. */
  static final int REDUCERS = 4;

  /** The whole input is so many times as large as that of the warm-up. */
  static final int SMALLER = 16;

  private static final long HOUR_LINE_ITEMS = 100_000;

  /** The line items of the hour's tables. */
  long hourLineItems() {
    return Math.min(lineItems, HOUR_LINE_ITEMS);
  }

  /** What reports tell of it. */
  public Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("bytes", bytes);
    figures.put("warmUpBytes", method.warmUp() ? bytes / SMALLER : 0);
    figures.put("rows", rows);
    figures.put("lineItems", lineItems);
    figures.put("hourLineItems", hourLineItems());
    figures.put("figures", method.figures().stream().map(Object::toString).toList());
    figures.put("runs", method.runs());
    figures.put("mostRuns", method.mostRuns());
    figures.put("reducers", REDUCERS);
    return figures;
  }
}
