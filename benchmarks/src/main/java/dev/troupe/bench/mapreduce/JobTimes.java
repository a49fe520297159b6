package dev.troupe.bench.mapreduce;

import dev.troupe.bench.result.Spread;
import dev.troupe.bench.result.TextTable;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.Work;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How long each system took for each work. */
public final class JobTimes {
  private final List<JobSystem> systems;
  private final List<JobSystem> ours;
  private final Map<Work, JobKind> kinds = new HashMap<>();
  private final Stints stints = new Stints(TroupeJobs.NAME, OneThread.NAME);

  JobTimes(List<JobSystem> systems) {
    this.systems = systems;
    this.ours = systems.stream().filter(JobSystem::ours).toList();
  }

  void add(JobKind kind, JobSystem system, Stint stint) {
    kinds.put(kind.work(), kind);
    stints.add(kind.work(), system.name(), stint);
  }

  /** A row for each work and system. A ratio above 1 says that Troupe is faster than that row. */
  public String table() {
    List<String> heads =
        new ArrayList<>(List.of("work", "system", "seconds", "least", "most", "MB/s", "cpu s"));
    ours.forEach(system -> heads.add("ratio of " + system.name()));
    TextTable table = new TextTable(heads.toArray(String[]::new));
    for (Work work : stints.works()) {
      measuredFor(work).forEach(system -> table.row(row(work, system).toArray(String[]::new)));
    }
    return table + sqlRatios().table();
  }

  private SqlRatios sqlRatios() {
    SqlRatios ratios = new SqlRatios();
    for (Work work : stints.works()) {
      Map<String, Double> medians = new LinkedHashMap<>();
      measuredFor(work)
          .forEach(system -> medians.put(system.name(), seconds(work, system).median()));
      ratios.add(work.name(), medians);
    }
    return ratios;
  }

  private List<String> row(Work work, JobSystem system) {
    Spread seconds = seconds(work, system);
    List<String> cells = new ArrayList<>(List.of(work.name(), system.name()));
    for (double figure :
        List.of(
            seconds.median(),
            seconds.least(),
            seconds.greatest(),
            stints.spread(work, system.name(), Stint::perSecond).median(),
            stints.spread(work, system.name(), Stint::processorSeconds).median())) {
      cells.add(TextTable.number(figure, 1));
    }
    for (JobSystem troupe : ours) {
      double ratio = seconds.median() / seconds(work, troupe).median();
      cells.add(system.ours() ? "" : TextTable.number(ratio, 2));
    }
    return cells;
  }

  private List<JobSystem> measuredFor(Work work) {
    return systems.stream().filter(system -> system.does(kinds.get(work))).toList();
  }

  private Spread seconds(Work work, JobSystem system) {
    return stints.spread(work, system.name(), Stint::seconds);
  }

  /**
   * For each work, the {@code seconds} of each system, and the {@code ratio} of three nodes to the
   * one thread if both were measured. Beside Spark's SQL, each work and their geometric mean have
   * {@code ratiosToSparkSql}.
   */
  public Map<String, Object> summary() {
    Map<String, Map<String, Object>> summary = new LinkedHashMap<>();
    for (Work work : stints.works()) {
      List<String> names = measuredFor(work).stream().map(JobSystem::name).toList();
      Map<String, Object> seconds = new LinkedHashMap<>();
      measuredFor(work).forEach(system -> seconds.put(system.name(), seconds(work, system)));
      Map<String, Object> figures = new LinkedHashMap<>(Map.of("seconds", seconds));
      if (names.contains(TroupeJobs.NAME) && names.contains(OneThread.NAME)) {
        figures.put("ratio", stints.ratio(work));
      }
      summary.put(work.name(), figures);
    }
    sqlRatios()
        .withMean()
        .forEach(
            (work, ratios) ->
                summary
                    .computeIfAbsent(work, key -> new LinkedHashMap<>())
                    .put("ratiosToSparkSql", ratios));
    return new LinkedHashMap<>(summary);
  }

  /** Each measured job, as names and values of JSON. */
  public List<Map<String, Object>> samples() {
    return stints.samples();
  }
}
