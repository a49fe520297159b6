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
 * @param warmUp whether a system does each work on a smaller input first
 * @param runs how often each system is started and measured
 * @param folder where the inputs are, and servers write; deleted at the end if all went well
 */
public record MapReducePlan(
    List<JobKind> works,
    long bytes,
    long rows,
    long lineItems,
    boolean warmUp,
    int runs,
    Path folder) {

  /** Reduce tasks, in all systems. */
  static final int REDUCERS = 4;

  /** The whole input is so many times as large as that of the warm-up. */
  static final int SMALLER = 16;

  /** What reports tell of it. */
  public Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("bytes", bytes);
    figures.put("warmUpBytes", warmUp ? bytes / SMALLER : 0);
    figures.put("rows", rows);
    figures.put("lineItems", lineItems);
    figures.put("runs", runs);
    figures.put("reducers", REDUCERS);
    return figures;
  }
}
