package dev.troupe.bench.redis;

import dev.troupe.bench.result.Spread;
import dev.troupe.bench.result.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/** The figures of a {@link StallBench}. */
public final class Stalls {

  /**
   * The writes to one shape in one run.
   *
   * @param elections meanwhile
   */
  record Turn(Shape shape, double p50Millis, double p99Millis, double maxMillis, long elections) {

    static Turn of(Shape shape, Histogram micros, long elections) {
      return new Turn(
          shape,
          micros.getValueAtPercentile(50) / 1000.0,
          micros.getValueAtPercentile(99) / 1000.0,
          micros.getMaxValue() / 1000.0,
          elections);
    }

    Map<String, Object> figures() {
      Map<String, Object> figures = new LinkedHashMap<>();
      figures.put("type", shape.label());
      figures.put("p50Millis", p50Millis);
      figures.put("p99Millis", p99Millis);
      figures.put("maxMillis", maxMillis);
      figures.put("elections", elections);
      return figures;
    }
  }

  private final Map<Shape, List<Turn>> turns = new LinkedHashMap<>();

  Stalls() {}

  void add(Turn turn) {
    turns.computeIfAbsent(turn.shape(), shape -> new ArrayList<>()).add(turn);
  }

  /** A row for each shape, with the medians of the runs. */
  public String table() {
    TextTable table =
        new TextTable(
            "type", "p50 ms", "p99 ms", "longest ms", "least", "most", "of strings'", "elections");
    turns.forEach(
        (shape, runs) -> {
          Spread longest = spread(shape, Turn::maxMillis);
          table.row(
              shape.label(),
              TextTable.number(spread(shape, Turn::p50Millis).median(), 2),
              TextTable.number(spread(shape, Turn::p99Millis).median(), 2),
              TextTable.number(longest.median(), 0),
              TextTable.number(longest.least(), 0),
              TextTable.number(longest.greatest(), 0),
              turns.containsKey(Shape.STRING)
                  ? TextTable.number(
                      longest.median() / spread(Shape.STRING, Turn::maxMillis).median(), 2)
                  : "-",
              Long.toString(runs.stream().mapToLong(Turn::elections).sum()));
        });
    return table.toString();
  }

  /** The median of each shape's longest writes, for programs. */
  public Map<String, Object> summary() {
    Map<String, Object> summary = new LinkedHashMap<>();
    turns
        .keySet()
        .forEach(
            shape ->
                summary.put(shape.label() + "MaxMillis", spread(shape, Turn::maxMillis).median()));
    return summary;
  }

  /** Each turn, for programs. */
  public List<Map<String, Object>> samples() {
    return turns.values().stream().flatMap(List::stream).map(Turn::figures).toList();
  }

  private Spread spread(Shape shape, ToDoubleFunction<Turn> figure) {
    return Spread.of(turns.get(shape).stream().mapToDouble(figure).boxed().toList());
  }
}
