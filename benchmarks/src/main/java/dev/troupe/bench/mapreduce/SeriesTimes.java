package dev.troupe.bench.mapreduce;

import dev.troupe.bench.mapreduce.Method.Figure;
import dev.troupe.bench.result.Spread;
import dev.troupe.bench.result.TextTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The first and the steady time of each system for each work. */
final class SeriesTimes {
  private static final String NOT_LEVEL = "*";

  /** By work, and then by system. */
  private final Map<JobKind, Map<String, Series>> all = new EnumMap<>(JobKind.class);

  private final Method method;

  SeriesTimes(Method method) {
    this.method = method;
  }

  void add(JobKind kind, String system, Series series) {
    all.computeIfAbsent(kind, key -> new LinkedHashMap<>()).put(system, series);
  }

  /** The times, and their ratios to Spark's SQL; empty if there are none. */
  String table() {
    if (all.isEmpty()) {
      return "";
    }
    TextTable table =
        new TextTable(
            "work", "system", "first s", "steady s", "least", "most", "jobs", "all cpu s", "a job");
    all.forEach(
        (kind, systems) ->
            systems.forEach((system, series) -> table.row(row(kind, system, series))));
    addLaps(table, "its 2nd query", laps -> laps.get(1));
    addLaps(table, "its median query", laps -> Spread.of(laps).median());
    StringBuilder text = new StringBuilder(table.toString());
    if (method.has(Figure.STEADY)
        && !all.values().stream().flatMap(of -> of.values().stream()).allMatch(Series::isLevel)) {
      text.append("\n" + NOT_LEVEL + " still getting faster when --most-runs ended the series");
    }
    figures().forEach(figure -> text.append(ratios(figure).table(figure + ": ")));
    return text.toString();
  }

  private String[] row(JobKind kind, String system, Series series) {
    int jobs = series.jobs().size();
    List<String> cells = cells(kind.work().name(), system, series, series.seconds());
    cells.add(Integer.toString(jobs));
    cells.add(TextTable.number(series.processorSeconds(), 1));
    cells.add(TextTable.number(series.processorSeconds() / jobs, 1));
    return cells.toArray(String[]::new);
  }

  private void addLaps(TextTable table, String name, ToDoubleFunction<List<Double>> lap) {
    all.getOrDefault(JobKind.HOUR, Map.of())
        .forEach(
            (system, series) -> {
              List<Double> seconds = series.laps().stream().map(lap::applyAsDouble).toList();
              List<String> cells = cells(name, system, series, seconds);
              cells.addAll(List.of("", "", ""));
              table.row(cells.toArray(String[]::new));
            });
  }

  private List<String> cells(String work, String system, Series series, List<Double> seconds) {
    List<String> cells =
        new ArrayList<>(List.of(work, system, TextTable.number(seconds.get(0), 2)));
    if (method.has(Figure.STEADY)) {
      Spread steady = series.steady(seconds);
      cells.add((series.isLevel() ? "" : NOT_LEVEL) + TextTable.number(steady.median(), 2));
      cells.add(TextTable.number(steady.least(), 2));
      cells.add(TextTable.number(steady.greatest(), 2));
    } else {
      cells.addAll(List.of("-", "-", "-"));
    }
    return cells;
  }

  /** A steady figure brings the first one with it. */
  private Stream<Figure> figures() {
    return method.has(Figure.STEADY)
        ? Stream.of(Figure.FIRST, Figure.STEADY)
        : Stream.of(Figure.FIRST);
  }

  private SqlRatios ratios(Figure figure) {
    SqlRatios ratios = new SqlRatios();
    all.forEach(
        (kind, systems) -> {
          Map<String, Double> seconds = new LinkedHashMap<>();
          systems.forEach((system, series) -> seconds.put(system, seconds(series, figure)));
          ratios.add(kind.work().name(), seconds);
        });
    return ratios;
  }

  private static double seconds(Series series, Figure figure) {
    return figure == Figure.FIRST
        ? series.seconds().get(0)
        : series.steady(series.seconds()).median();
  }

  /** Tells the fields that each work, and the mean, has in the summary. */
  void summarize(BiConsumer<String, Map<String, Object>> fields) {
    all.forEach(
        (kind, systems) -> {
          Map<String, Object> series = new LinkedHashMap<>();
          systems.forEach((system, one) -> series.put(system, one.figures()));
          fields.accept(kind.work().name(), Map.of("series", series));
        });
    for (Figure figure : figures().toList()) {
      ratios(figure)
          .withMean()
          .forEach((work, of) -> fields.accept(work, Map.of(figure + "RatiosToSparkSql", of)));
    }
  }
}
