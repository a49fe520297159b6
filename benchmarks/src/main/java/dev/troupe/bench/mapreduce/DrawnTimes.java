package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drawn.Draw.Group;
import dev.troupe.bench.result.TextTable;
import dev.troupe.bench.work.Stint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The figures of drawn works. */
public final class DrawnTimes {
  static final String DUCKDB = PeerJobs.Kind.DUCKDB.toString();

  /** The resolution of processor time, in seconds. */
  private static final double TICK = 0.01;

  /**
   * One work.
   *
   * @param series by system; none of one that has failed, or that is no peer for this work
   */
  record Row(
      int number, Group group, String title, Map<String, Series> series, List<String> faults) {

    /** Steady if the work was repeated; NaN if it is not known. */
    double figure(String system, ToDoubleFunction<Stint> of) {
      Series jobs = series.get(system);
      if (jobs == null) {
        return Double.NaN;
      }
      List<Double> all = jobs.jobs().stream().map(of::applyAsDouble).toList();
      return Math.max(TICK, all.size() == 1 ? all.get(0) : jobs.steady(all).median());
    }

    double timesSpark(String system) {
      return figure(SqlRatios.BASELINE, Stint::seconds) / figure(system, Stint::seconds);
    }

    double timesDuckDbsProcessor(String system) {
      return figure(system, Stint::processorSeconds) / figure(DUCKDB, Stint::processorSeconds);
    }
  }

  private final List<String> systems;
  private final List<String> troupes;
  private final List<Row> rows = new ArrayList<>();

  /** Takes the names of all systems, and of those among them that are Troupe's. */
  DrawnTimes(List<String> systems, List<String> troupes) {
    this.systems = systems;
    this.troupes = troupes;
  }

  /** Returns the work's figures in a line, and its faults below that. */
  String add(Row row) {
    rows.add(row);
    List<String> parts = new ArrayList<>();
    for (String system : row.series().keySet()) {
      String ratio =
          troupes.contains(system) ? ", " + number(row.timesSpark(system)) + " x spark" : "";
      parts.add(
          "%s %s s (%s cpu%s)"
              .formatted(system, seconds(row, system), processor(row, system), ratio));
    }
    return "work %s, %s: %s\n    %s"
            .formatted(row.number(), row.group(), row.title(), String.join("; ", parts))
        + row.faults().stream().map(fault -> "\n    FAULT: " + fault).collect(Collectors.joining());
  }

  /** What has failed or differs, each with its work's number. */
  public List<String> faults() {
    return rows.stream()
        .flatMap(row -> row.faults().stream().map(fault -> "work " + row.number() + ": " + fault))
        .toList();
  }

  /** The number of the work that the table begins with. */
  public int worst() {
    return worstFirst().get(0).number();
  }

  private List<Row> worstFirst() {
    String first = systems.get(0);
    return rows.stream()
        .sorted(
            Comparator.comparing(Row::group)
                .thenComparingDouble(row -> row.timesSpark(first))
                .thenComparingDouble(row -> -row.timesDuckDbsProcessor(first)))
        .toList();
  }

  /** The works of each group with the worst first, and then the groups' means. */
  public String table() {
    List<String> heads = new ArrayList<>(List.of("work"));
    troupes.forEach(system -> heads.addAll(List.of(system + " x spark", "cpu / duckdb")));
    systems.forEach(system -> heads.addAll(List.of(system + " s", "cpu s")));
    TextTable table = new TextTable(heads.toArray(String[]::new));
    List<String> titles = new ArrayList<>(List.of(""));
    for (Row row : worstFirst()) {
      List<String> cells = new ArrayList<>(List.of(row.group() + " " + row.number()));
      for (String system : troupes) {
        cells.addAll(
            List.of(number(row.timesSpark(system)), number(row.timesDuckDbsProcessor(system))));
      }
      systems.forEach(
          system -> cells.addAll(List.of(seconds(row, system), processor(row, system))));
      table.row(cells.toArray(String[]::new));
      titles.add("  " + (row.faults().isEmpty() ? "" : "FAULT: ") + row.title());
    }
    var title = titles.iterator();
    return table
            .toString()
            .lines()
            .map(line -> line + title.next() + "\n")
            .collect(Collectors.joining())
        + "\n"
        + means();
  }

  private TextTable means() {
    TextTable table = new TextTable("geometric mean", "works", "x spark", "least", "cpu / duckdb");
    summary()
        .forEach(
            (name, figures) -> {
              List<String> cells = new ArrayList<>(List.of(name));
              figures
                  .values()
                  .forEach(
                      figure -> cells.add(figure instanceof Double d ? number(d) : "" + figure));
              table.row(cells.toArray(String[]::new));
            });
    return table;
  }

  /** By group and system, over the works without a fault. */
  public Map<String, Map<String, Object>> summary() {
    Map<String, Map<String, Object>> summary = new LinkedHashMap<>();
    for (Group group : Group.values()) {
      List<Row> good =
          rows.stream().filter(r -> r.group() == group && r.faults().isEmpty()).toList();
      for (String system : good.isEmpty() ? List.<String>of() : troupes) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("works", good.size());
        figures.put("timesSpark", known(mean(good, row -> row.timesSpark(system))));
        figures.put(
            "least",
            known(good.stream().mapToDouble(row -> row.timesSpark(system)).min().orElseThrow()));
        figures.put(
            "timesDuckDbsProcessor", known(mean(good, row -> row.timesDuckDbsProcessor(system))));
        summary.put(group + ", " + system, figures);
      }
    }
    return summary;
  }

  /** For programs: each series. */
  public List<Map<String, Object>> samples() {
    List<Map<String, Object>> samples = new ArrayList<>();
    for (Row row : rows) {
      row.series()
          .forEach(
              (system, series) -> {
                Map<String, Object> sample = series.figures();
                sample.putAll(Map.of("work", row.number(), "title", row.title(), "system", system));
                samples.add(sample);
              });
    }
    return samples;
  }

  private static double mean(List<Row> rows, ToDoubleFunction<Row> ratio) {
    var logarithms = rows.stream().mapToDouble(ratio).filter(Double::isFinite).map(Math::log);
    return Math.exp(logarithms.average().orElse(Double.NaN));
  }

  private static String seconds(Row row, String system) {
    Series series = row.series().get(system);
    boolean warming = series != null && series.jobs().size() > 1 && !series.isLevel();
    return (warming ? "*" : "") + number(row.figure(system, Stint::seconds));
  }

  private static String processor(Row row, String system) {
    return number(row.figure(system, Stint::processorSeconds));
  }

  private static Object known(double value) {
    return Double.isNaN(value) ? "-" : value;
  }

  private static String number(double value) {
    return Double.isNaN(value) ? "-" : TextTable.number(value, 2);
  }
}
