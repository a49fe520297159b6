package dev.troupe.bench.mapreduce;

import dev.troupe.bench.result.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says how many times as fast as Spark's SQL each other system is, by work and on average. */
final class SqlRatios {
  static final String BASELINE = PeerJobs.Kind.SPARK_SQL.toString();
  static final String MEAN = "geometric mean";

  /** By work, and then by system. */
  private final Map<String, Map<String, Double>> ratios = new LinkedHashMap<>();

  /** Takes each system's seconds for a work, if Spark's SQL and another system are among them. */
  void add(String work, Map<String, Double> seconds) {
    Double baseline = seconds.get(BASELINE);
    if (baseline != null && seconds.size() > 1) {
      Map<String, Double> ofWork = new LinkedHashMap<>(seconds);
      ofWork.remove(BASELINE);
      ofWork.replaceAll((system, time) -> baseline / time);
      ratios.put(work, ofWork);
    }
  }

  /**
   * The ratios of each work, and then the mean of the systems that have done all the works. The
   * hour is not in the mean, since it measures a job's fixed cost and not the engine.
   */
  Map<String, Map<String, Double>> withMean() {
    Map<String, Double> means = new LinkedHashMap<>();
    Map<String, Map<String, Double>> large = new LinkedHashMap<>(ratios);
    large.remove(JobKind.HOUR.work().name());
    for (String system : systems()) {
      if (!large.isEmpty()
          && large.values().stream().allMatch(ofWork -> ofWork.containsKey(system))) {
        double logarithms =
            large.values().stream().mapToDouble(ofWork -> Math.log(ofWork.get(system))).sum();
        means.put(system, Math.exp(logarithms / large.size()));
      }
    }
    Map<String, Map<String, Double>> all = new LinkedHashMap<>(ratios);
    if (!means.isEmpty()) {
      all.put(MEAN, means);
    }
    return all;
  }

  /** A table to append to another; empty without Spark's SQL. */
  String table(String title) {
    if (ratios.isEmpty()) {
      return "";
    }
    List<String> heads = new ArrayList<>(List.of(title + "times as fast as " + BASELINE));
    heads.addAll(systems());
    TextTable table = new TextTable(heads.toArray(String[]::new));
    withMean().forEach((work, ofWork) -> table.row(row(work, ofWork)));
    return "\n\n" + table;
  }

  private String[] row(String work, Map<String, Double> ofWork) {
    List<String> cells = new ArrayList<>(List.of(work));
    for (String system : systems()) {
      cells.add(ofWork.containsKey(system) ? TextTable.number(ofWork.get(system), 2) : "");
    }
    return cells.toArray(String[]::new);
  }

  private List<String> systems() {
    return ratios.values().stream().flatMap(ofWork -> ofWork.keySet().stream()).distinct().toList();
  }
}
