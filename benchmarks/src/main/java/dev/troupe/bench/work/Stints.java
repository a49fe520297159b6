package dev.troupe.bench.work;

import dev.troupe.bench.result.Spread;
import dev.troupe.bench.result.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** All that was measured of pairs of systems, in the order of the runs. */
public final class Stints {

  private record Key(Work work, String system) {}

  private record Pair(String ours, String floor) {}

  private final List<Pair> pairs = new ArrayList<>();
  private final Map<Key, List<Stint>> all = new LinkedHashMap<>();

  /** Of two systems that are called so. */
  public Stints(String ours, String floor) {
    pairs.add(new Pair(ours, floor));
  }

  /** Of any number of systems, for {@link #table(List, List)}. */
  public Stints() {}

  /** Adds a pair to the table and the samples; the summary is of the first. */
  public Stints and(String ours, String floor) {
    pairs.add(new Pair(ours, floor));
    return this;
  }

  /** In the order in which they were first added. */
  public List<Work> works() {
    return all.keySet().stream().map(Key::work).distinct().toList();
  }

  /** Adds what a system has done in the next run. */
  public void add(Work work, String system, Stint stint) {
    all.computeIfAbsent(new Key(work, system), key -> new ArrayList<>()).add(stint);
  }

  private List<Stint> of(Work work, String system) {
    return all.getOrDefault(new Key(work, system), List.of());
  }

  /** Median, least and greatest of a figure over the runs. */
  public Spread spread(Work work, String system, ToDoubleFunction<Stint> figure) {
    return Spread.of(of(work, system).stream().mapToDouble(figure).boxed().toList());
  }

  /** How many times as much ours does in a second as the floor, run by run. */
  public Spread ratio(Work work) {
    return ratio(work, pairs.get(0));
  }

  private Spread ratio(Work work, Pair pair) {
    return Spread.ofRatios(perSecond(work, pair.ours()), perSecond(work, pair.floor()));
  }

  private double[] perSecond(Work work, String system) {
    return of(work, system).stream().mapToDouble(Stint::perSecond).toArray();
  }

  /** For people: a row for each work and system. */
  public String table(List<Work> works) {
    TextTable table = emptyTable();
    for (Work work : works) {
      for (Pair pair : pairs) {
        row(table, work, pair.ours(), ratio(work, pair));
        row(table, work, pair.floor(), null);
      }
    }
    return table.toString();
  }

  /** The same, where a row's ratio says how many times as much the first system does. */
  public String table(List<Work> works, List<String> systems) {
    TextTable table = emptyTable();
    String first = systems.get(0);
    for (Work work : works) {
      for (String system : systems) {
        row(
            table,
            work,
            system,
            system.equals(first) ? null : ratio(work, new Pair(first, system)));
      }
    }
    return table.toString();
  }

  private static TextTable emptyTable() {
    return new TextTable(
        "work",
        "system",
        "unit",
        "median/s",
        "least",
        "most",
        "p50 ms",
        "p99 ms",
        "seconds",
        "cpu s",
        "cpu ms/unit",
        "messages/unit",
        "syncs/unit",
        "ratio",
        "least",
        "most");
  }

  private void row(TextTable table, Work work, String system, Spread ratio) {
    Spread rate = spread(work, system, Stint::perSecond);
    table.row(
        work.name(),
        system,
        work.unit(),
        rate(rate.median()),
        rate(rate.least()),
        rate(rate.greatest()),
        known(work, system, Stint::p50Millis, 2),
        known(work, system, Stint::p99Millis, 2),
        median(work, system, Stint::seconds),
        median(work, system, Stint::processorSeconds),
        median(work, system, Stint::processorMillis),
        known(work, system, Stint::messages, 2),
        known(work, system, Stint::syncs, 3),
        ratio == null ? "" : ratio(ratio.median()),
        ratio == null ? "" : ratio(ratio.least()),
        ratio == null ? "" : ratio(ratio.greatest()));
  }

  /** A system that looks on three nodes for what the other has at hand has a small one. */
  private static String ratio(double ratio) {
    return TextTable.number(ratio, ratio < 0.1 ? 4 : 2);
  }

  private static String rate(double perSecond) {
    return TextTable.number(perSecond, perSecond < 100 ? 1 : 0);
  }

  private String median(Work work, String system, ToDoubleFunction<Stint> figure) {
    return TextTable.number(spread(work, system, figure).median(), 2);
  }

  private String known(
      Work work, String system, Function<Stint, OptionalDouble> figure, int digits) {
    return Spread.medianOfKnown(of(work, system).stream().map(figure), digits);
  }

  /** What the table says in short, for programs: names and values of JSON. */
  public Map<String, Object> summary() {
    Map<String, Object> summary = new LinkedHashMap<>();
    works().forEach(work -> summary.put(work.name(), Map.of("ratio", ratio(work))));
    return summary;
  }

  /** Likewise for {@link #table(List, List)}: the ratios by work and system. */
  public Map<String, Object> summary(List<String> systems) {
    Map<String, Object> summary = new LinkedHashMap<>();
    for (Work work : works()) {
      Map<String, Object> ratios = new LinkedHashMap<>();
      for (String other : systems.subList(1, systems.size())) {
        ratios.put(other, ratio(work, new Pair(systems.get(0), other)));
      }
      summary.put(work.name(), Map.of("ratios", ratios));
    }
    return summary;
  }

  /** Each stint, likewise. */
  public List<Map<String, Object>> samples() {
    List<Map<String, Object>> samples = new ArrayList<>();
    all.forEach(
        (key, stints) -> {
          for (int run = 0; run < stints.size(); run++) {
            Map<String, Object> sample = new LinkedHashMap<>();
            sample.put("work", key.work().name());
            sample.put("unit", key.work().unit());
            sample.put("system", key.system());
            sample.put("run", run + 1);
            sample.putAll(stints.get(run).figures());
            samples.add(sample);
          }
        });
    return samples;
  }
}
