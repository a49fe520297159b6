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
  private final Stints stints = new Stints(TroupeJobs.NAME, OneThread.NAME);
  private final SeriesTimes series;

  /** For each rested job, the processor seconds of its warm-up, its rest and itself. */
  private final Map<Work, Map<String, List<Double>>> processor = new HashMap<>();

  JobTimes(List<JobSystem> systems, Method method) {
    this.systems = systems;
    this.ours = systems.stream().filter(JobSystem::ours).toList();
    this.series = new SeriesTimes(method);
  }

  void add(JobKind kind, JobSystem system, Stint rested, double allProcessorSeconds) {
    stints.add(kind.work(), system.name(), rested);
    processor
        .computeIfAbsent(kind.work(), work -> new HashMap<>())
        .computeIfAbsent(system.name(), name -> new ArrayList<>())
        .add(allProcessorSeconds);
  }

  void add(JobKind kind, JobSystem system, Series jobs) {
    series.add(kind, system.name(), jobs);
  }

  /** All that is measured so far: the rested jobs, and then the first and the steady ones. */
  public String table() {
    return (restedTable() + "\n\n" + series.table()).strip();
  }

  /** A row for each work and system. A ratio above 1 says that Troupe is faster than that row. */
  private String restedTable() {
    if (processor.isEmpty()) {
      return "";
    }
    List<String> heads = new ArrayList<>(List.of("work", "system", "seconds", "least", "most"));
    heads.addAll(List.of("MB/s", "cpu s", "all cpu s"));
    ours.forEach(system -> heads.add("ratio of " + system.name()));
    TextTable table = new TextTable(heads.toArray(String[]::new));
    for (Work work : stints.works()) {
      measuredFor(work).forEach(system -> table.row(row(work, system).toArray(String[]::new)));
    }
    return table + sqlRatios().table("");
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
            stints.spread(work, system.name(), Stint::processorSeconds).median(),
            allProcessor(work, system).median())) {
      cells.add(TextTable.number(figure, 1));
    }
    for (JobSystem troupe : ours) {
      cells.add(
          system.ours() || !measuredFor(work).contains(troupe)
              ? ""
              : TextTable.number(seconds.median() / seconds(work, troupe).median(), 2));
    }
    return cells;
  }

  private List<JobSystem> measuredFor(Work work) {
    return systems.stream().filter(system -> runs(work, system.name()) > 0).toList();
  }

  private int runs(Work work, String system) {
    return processor.get(work).getOrDefault(system, List.of()).size();
  }

  private Spread allProcessor(Work work, JobSystem system) {
    return Spread.of(processor.get(work).get(system.name()));
  }

  private Spread seconds(Work work, JobSystem system) {
    return stints.spread(work, system.name(), Stint::seconds);
  }

  /**
   * For each work, the {@code seconds} of each system, and the {@code ratio} of three nodes to the
   * one thread if both were measured. Beside Spark's SQL, each work and their geometric mean have
   * {@code ratiosToSparkSql}. Those are of the rested jobs; the others are in {@code series}.
   */
  public Map<String, Object> summary() {
    Map<String, Map<String, Object>> summary = new LinkedHashMap<>();
    for (Work work : stints.works()) {
      Map<String, Object> seconds = new LinkedHashMap<>();
      measuredFor(work).forEach(system -> seconds.put(system.name(), seconds(work, system)));
      Map<String, Object> figures = new LinkedHashMap<>(Map.of("seconds", seconds));
      Map<String, Object> all = new LinkedHashMap<>();
      measuredFor(work).forEach(system -> all.put(system.name(), allProcessor(work, system)));
      figures.put("allProcessorSeconds", all);
      int runs = runs(work, TroupeJobs.NAME);
      if (runs > 0 && runs == runs(work, OneThread.NAME)) {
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
    series.summarize(
        (work, fields) ->
            summary.computeIfAbsent(work, key -> new LinkedHashMap<>()).putAll(fields));
    return new LinkedHashMap<>(summary);
  }

  /** Each rested job, as names and values of JSON. */
  public List<Map<String, Object>> samples() {
    return stints.samples();
  }
}
