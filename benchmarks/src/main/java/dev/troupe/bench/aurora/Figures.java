package dev.troupe.bench.aurora;

import dev.troupe.bench.result.Spread;
import dev.troupe.bench.result.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Figures by their names, each with a value for every run. */
public final class Figures {
  private final Map<String, List<Double>> all = new LinkedHashMap<>();
  private final Consumer<String> progress;

  Figures(Consumer<String> progress) {
    this.progress = progress;
  }

  void add(String name, double value) {
    all.computeIfAbsent(name, it -> new ArrayList<>()).add(value);
    progress.accept("  " + name + ": " + shown(value));
  }

  /** For programs. */
  public Map<String, List<Double>> values() {
    return all;
  }

  /** For people. */
  public String table() {
    TextTable table = new TextTable("figure", "median", "least", "most");
    all.forEach(
        (name, values) -> {
          Spread it = Spread.of(values);
          table.row(name, shown(it.median()), shown(it.least()), shown(it.greatest()));
        });
    return table.toString();
  }

  private static String shown(double value) {
    return TextTable.number(value, value < 100 ? 2 : 0);
  }
}
