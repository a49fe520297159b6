package dev.troupe.bench.everyday;

import dev.troupe.bench.result.TextTable;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Prints the costs of each unit, and for this checkout their share of the other's. */
public final class EverydayTable {

  private static final List<ToDoubleFunction<Stint>> COSTS =
      List.of(
          stint -> 1_000 / stint.perSecond(),
          Stint::processorMillis,
          stint -> stint.messages().orElse(Double.NaN),
          stint -> stint.syncs().orElse(Double.NaN));

  private EverydayTable() {}

  /** Of the medians of all runs. The shares are of the first checkout's costs. */
  public static String of(Stints stints, List<String> checkouts) {
    String other = checkouts.get(0);
    TextTable table =
        new TextTable(
            "work",
            "checkout",
            "unit",
            "ms",
            "share",
            "cpu ms",
            "share",
            "messages",
            "share",
            "syncs",
            "share");
    for (Work work : stints.works()) {
      for (String system : checkouts) {
        List<String> cells = new ArrayList<>(List.of(work.name(), system, work.unit()));
        for (ToDoubleFunction<Stint> cost : COSTS) {
          double median = stints.spread(work, system, cost).median();
          cells.add(number(median));
          cells.add(
              !system.equals(other)
                  ? number(median / stints.spread(work, other, cost).median())
                  : "");
        }
        table.row(cells.toArray(String[]::new));
      }
    }
    return table.toString();
  }

  private static String number(double value) {
    return Double.isFinite(value) ? TextTable.number(value, value < 100 ? 2 : 0) : "-";
  }
}
