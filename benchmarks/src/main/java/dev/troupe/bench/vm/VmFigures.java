package dev.troupe.bench.vm;

import dev.troupe.bench.result.Spread;
import dev.troupe.bench.result.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What was measured, as a value for each run under a row and a column. */
public final class VmFigures {
  static final String WITH_BACKUP = "with backup";
  static final String WITHOUT = "without";
  static final String RATIO = "ratio";
  static final String NATIVE = "native";
  static final String LOG = "log bytes per input byte";
  static final String PAUSE = "pause in ms";

  private final Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();

  void add(String row, String column, double value) {
    rows.computeIfAbsent(row, any -> new LinkedHashMap<>())
        .computeIfAbsent(column, any -> new ArrayList<>())
        .add(value);
  }

  /** Medians, and behind ratios and pauses the least and the greatest. */
  public String table() {
    TextTable rates = new TextTable("requests a second", WITH_BACKUP, WITHOUT, RATIO, NATIVE, LOG);
    TextTable pauses = new TextTable("", PAUSE);
    for (String row : rows.keySet()) {
      if (rows.get(row).containsKey(PAUSE)) {
        pauses.row(row, spread(row, PAUSE, 0));
      } else {
        rates.row(
            row,
            median(row, WITH_BACKUP, 0),
            median(row, WITHOUT, 0),
            spread(row, RATIO, 2),
            median(row, NATIVE, 0),
            median(row, LOG, 1));
      }
    }
    return rates + "\n\n" + pauses;
  }

  /** Each value of each run. */
  public List<Map<String, Object>> samples() {
    List<Map<String, Object>> samples = new ArrayList<>();
    rows.forEach((row, columns) -> samples.add(Map.of("row", row, "columns", columns)));
    return samples;
  }

  /** The spreads, by row and column. */
  public Map<String, Object> summary() {
    Map<String, Object> summary = new LinkedHashMap<>();
    rows.forEach(
        (row, columns) ->
            columns.forEach(
                (column, values) -> summary.put(row + ", " + column, Spread.of(values))));
    return summary;
  }

  private String median(String row, String column, int digits) {
    return Optional.ofNullable(rows.get(row).get(column))
        .map(values -> TextTable.number(Spread.of(values).median(), digits))
        .orElse("-");
  }

  private String spread(String row, String column, int digits) {
    Spread spread = Spread.of(rows.get(row).get(column));
    return "%s (%s to %s)"
        .formatted(
            median(row, column, digits),
            TextTable.number(spread.least(), digits),
            TextTable.number(spread.greatest(), digits));
  }
}
