package dev.troupe.bench.cli;

import dev.troupe.bench.mapreduce.JobKind;
import dev.troupe.bench.mapreduce.JobSystem;
import dev.troupe.bench.mapreduce.JobTimes;
import dev.troupe.bench.mapreduce.MapReduceBench;
import dev.troupe.bench.mapreduce.MapReducePlan;
import dev.troupe.bench.mapreduce.OneThread;
import dev.troupe.bench.mapreduce.PeerJobs;
import dev.troupe.bench.mapreduce.TroupeJobs;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.tables.TpchTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** MapReduce beside Spark, Hadoop and one thread. */
@Command(
    name = MapReduceCommand.NAME,
    description = {
      "Measures jobs on text and tables beside Spark, Hadoop, DuckDB and one thread.",
      "Maven fetches the peers when they are first needed."
    })
final class MapReduceCommand extends ReportingCommand {

  static final String NAME = "mapreduce";

  private static final String SYSTEMS =
      "troupe,troupe-jobs,spark,spark-rdd,spark-sql,duckdb,hadoop,plain";
  private static final int MEGABYTE = 1_000_000;
  private static final int MOST_MEGABYTES = 10_000;
  private static final int MOST_NODES = 9;

  @Mixin private Profiling profiling;
  @Mixin private RoundTripOption roundTrip;

  @Option(
      names = "--megabytes",
      paramLabel = "N",
      defaultValue = "256",
      description = "Size of each generated text (default: ${DEFAULT-VALUE}).")
  private int megabytes;

  @Option(
      names = "--rows",
      paramLabel = "N",
      defaultValue = "20000000",
      description = "Rows of the larger generated table (default: ${DEFAULT-VALUE}).")
  private int rows;

  @Option(
      names = "--line-items",
      paramLabel = "N",
      defaultValue = "20000000",
      description = "About so many line items in the queries' tables (default: ${DEFAULT-VALUE}).")
  private int lineItems;

  @Option(
      names = "--generate",
      paramLabel = "FOLDER",
      description = "Only write the queries' tables into this new folder.")
  private Path generated;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs, each with all systems started anew (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--works",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "word-count,sort",
      description = "Any of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private Set<JobKind> works;

  @Option(
      names = "--systems",
      paramLabel = "NAME",
      split = ",",
      defaultValue = SYSTEMS,
      description = "The systems (default: ${DEFAULT-VALUE}).")
  private Set<String> systems;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,3",
      description = "The sizes of Troupe's clusters (default: ${DEFAULT-VALUE}).")
  private Set<Integer> nodes;

  @Option(
      names = "--cold",
      description = "Leave out the job on a sixteenth of the input that warms each system up.")
  private boolean cold;

  @Override
  public Integer call() throws Exception {
    systems = roundTrip.among(systems, TroupeJobs.NAME);
    check();
    if (generated != null) {
      TpchTables.write(generated, lineItems);
      return 0;
    }
    MapReducePlan plan =
        new MapReducePlan(
            List.copyOf(works),
            (long) megabytes * MEGABYTE,
            rows,
            lineItems,
            !cold,
            runs,
            reporting.data(NAME));
    List<JobSystem> measured = prepare(plan);
    Profiler profiler = profiling.profiler(NAME, reporting);
    reporting.begin(roundTrip);
    Map<String, String> versions = reporting.introduce(measured);
    JobTimes times = new MapReduceBench(plan, measured, profiler, reporting::progress).run();
    Map<String, Object> figures = plan.figures();
    figures.put("systems", versions);
    roundTrip.addTo(figures);
    reporting.end(
        NAME, times.table() + profiler.report(), figures, times.summary(), times.samples());
    return 0;
  }

  private void check() {
    reporting.within("--megabytes", megabytes, 1, MOST_MEGABYTES);
    reporting.within("--rows", rows, 1_000, 2_000_000_000);
    reporting.within("--line-items", lineItems, TpchTables.LEAST_LINE_ITEMS, 2_000_000_000);
    if (generated != null && Files.exists(generated)) {
      throw mistake("--generate takes a new folder, but " + generated + " exists");
    }
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    nodes.forEach(count -> reporting.within("--nodes", count, 1, MOST_NODES));
    Set<String> unknown = new LinkedHashSet<>(systems);
    unknown.removeAll(List.of(SYSTEMS.split(",")));
    if (!unknown.isEmpty()) {
      throw mistake("--systems takes " + SYSTEMS + ", not " + String.join(",", unknown));
    }
  }

  private List<JobSystem> prepare(MapReducePlan plan) throws IOException, InterruptedException {
    Path programs = reporting.programs(NAME);
    List<JobSystem> measured = new ArrayList<>();
    if (systems.contains(TroupeJobs.NAME) || systems.contains(TroupeJobs.HAND_WRITTEN)) {
      for (int count : nodes) {
        TroupeJobs troupe = TroupeJobs.asDelivered(roundTrip.deployment(), count, programs);
        if (systems.contains(TroupeJobs.NAME)) {
          measured.add(troupe);
        }
        TroupeJobs handWritten = troupe.withHandWritten();
        if (systems.contains(TroupeJobs.HAND_WRITTEN)
            && works.stream().anyMatch(handWritten::does)) {
          measured.add(handWritten);
        }
      }
    }
    for (PeerJobs.Kind peer : PeerJobs.Kind.values()) {
      if (systems.contains(peer.toString()) && works.stream().anyMatch(peer::does)) {
        measured.add(PeerJobs.prepare(peer, programs, reporting::progress));
      }
    }
    if (systems.contains(OneThread.NAME) && !works.stream().allMatch(JobKind::readsTables)) {
      measured.add(new OneThread(plan.bytes()));
    }
    return measured;
  }
}
