package dev.troupe.bench.cli;

import dev.troupe.bench.mapreduce.DrawnBench;
import dev.troupe.bench.mapreduce.DrawnTimes;
import dev.troupe.bench.mapreduce.JobKind;
import dev.troupe.bench.mapreduce.JobSystem;
import dev.troupe.bench.mapreduce.JobTimes;
import dev.troupe.bench.mapreduce.MapReduceBench;
import dev.troupe.bench.mapreduce.MapReducePlan;
import dev.troupe.bench.mapreduce.Method;
import dev.troupe.bench.mapreduce.Method.Figure;
import dev.troupe.bench.mapreduce.OneThread;
import dev.troupe.bench.mapreduce.PeerJobs;
import dev.troupe.bench.mapreduce.TroupeJobs;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.tables.TpchTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.ArgGroup;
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
      "troupe,troupe-watch,troupe-jobs,spark,spark-rdd,spark-sql,duckdb,hadoop,plain";
  private static final int MEGABYTE = 1_000_000;
  private static final int MOST_MEGABYTES = 10_000;
  private static final int MOST_NODES = 9;
  private static final int MOST_SCALE = 100;
  private static final int SPARE_RUNS = 7;

  @Mixin private Profiling profiling;
  @Mixin private RoundTripOption roundTrip;

  @ArgGroup(exclusive = false)
  private DrawnOptions drawn;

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
      description = "Jobs of which a median is taken (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--figures",
      paramLabel = "NAME",
      split = ",",
      description = "Any of ${COMPLETION-CANDIDATES} (default: all; with --round-trip, rested).")
  private Set<Figure> figures;

  @Option(
      names = "--most-runs",
      paramLabel = "N",
      description = "Jobs after the first in which a system must get steady (default: --runs + 7).")
  private Integer mostRuns;

  @Option(
      names = "--inputs",
      paramLabel = "FOLDER",
      description = "Keep the generated inputs here, and use those that are there.")
  private Path inputs;

  @Option(
      names = "--beside",
      paramLabel = "COMMIT",
      description = "Also measure this commit, which is built once, or this folder of a checkout.")
  private String beside;

  @Option(
      names = "--beside-nodes",
      paramLabel = "N",
      split = ",",
      defaultValue = "1",
      description = "The sizes of its clusters (default: ${DEFAULT-VALUE}).")
  private Set<Integer> besideNodes;

  @Option(
      names = "-D",
      paramLabel = "NAME=VALUE",
      description = "A parameter of this checkout's jobs.")
  private final Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--setting",
      paramLabel = "NAME=VALUE",
      description = "A line of troupe.conf for this checkout's nodes.")
  private final List<String> settings = new ArrayList<>();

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
    if (drawn != null) {
      return callDrawn();
    }
    systems = roundTrip.among(systems, TroupeJobs.NAME);
    if (figures == null) {
      figures = roundTrip.isGiven() ? EnumSet.of(Figure.RESTED) : EnumSet.allOf(Figure.class);
    }
    if (mostRuns == null) {
      mostRuns = runs + SPARE_RUNS;
    }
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
            new Method(figures, !cold, runs, mostRuns),
            inputs == null ? reporting.data(NAME) : inputs.toAbsolutePath(),
            reporting.data(NAME));
    List<JobSystem> measured = prepare(plan);
    Profiler profiler = profiling.profiler(NAME, reporting);
    reporting.begin(roundTrip);
    Map<String, String> versions = reporting.introduce(measured);
    Map<String, Object> told = plan.figures();
    told.putAll(Map.of("systems", versions, "parameters", parameters, "settings", settings));
    roundTrip.addTo(told);
    JobTimes times =
        new MapReduceBench(plan, measured, profiler, reporting::progress)
            .run(
                some ->
                    reporting.partial(NAME, some.table(), told, some.summary(), some.samples()));
    reporting.end(NAME, times.table() + profiler.report(), told, times.summary(), times.samples());
    return 0;
  }

  /** Drawn works are many, so by default they get one node and fewer runs. */
  private int callDrawn() throws IOException, InterruptedException {
    nodes = isGiven("--nodes") ? nodes : Set.of(1);
    runs = isGiven("--runs") ? runs : 2;
    mostRuns = mostRuns != null ? mostRuns : runs + 2;
    figures = figures != null ? figures : EnumSet.of(Figure.STEADY);
    checkDrawn();
    Path programs = reporting.programs(NAME);
    List<JobSystem> measured = troupes(programs);
    if (systems.contains(PeerJobs.Kind.SPARK_SQL.toString())) {
      PeerJobs spark = PeerJobs.prepare(PeerJobs.Kind.SPARK_SQL, programs, reporting::progress);
      measured.add(spark.withDeltaLake(programs, reporting::progress));
    }
    measured.add(PeerJobs.prepare(PeerJobs.Kind.DUCKDB, programs, reporting::progress));
    reporting.begin();
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("systems", reporting.introduce(measured));
    told.putAll(Map.of("seed", drawn.draw().seed(), "scale", drawn.draw().scale()));
    told.putAll(Map.of("parameters", parameters, "settings", settings));
    var plan =
        new DrawnBench.Plan(
            drawn.draw(),
            drawn.works(),
            new Method(figures, false, runs, mostRuns),
            inputs == null ? reporting.data(NAME) : inputs.toAbsolutePath(),
            programs.resolve("drawn"),
            reporting.data(NAME));
    DrawnTimes times =
        new DrawnBench(plan, reporting::progress)
            .run(
                measured,
                some ->
                    reporting.partial(
                        NAME,
                        some.table(),
                        told,
                        new LinkedHashMap<>(some.summary()),
                        some.samples()));
    String repeat =
        "\n\nTo repeat a work: "
            + drawn.repeat(times.worst())
            + "\nThe works' sources are in "
            + plan.files();
    reporting.end(
        NAME, times.table() + repeat, told, new LinkedHashMap<>(times.summary()), times.samples());
    times.faults().forEach(reporting::progress);
    return times.faults().isEmpty() ? 0 : 1;
  }

  private void checkDrawn() {
    for (String option :
        List.of(
            "--works",
            "--megabytes",
            "--rows",
            "--line-items",
            "--generate",
            "--cold",
            "--round-trip",
            "--profile")) {
      if (isGiven(option)) {
        throw mistake("--drawn does not take " + option);
      }
    }
    if (figures.contains(Figure.RESTED)) {
      throw mistake("--drawn takes only --figures first or steady");
    } else if (!(drawn.draw().scale() > 0 && drawn.draw().scale() <= MOST_SCALE)) {
      throw mistake("--scale must be above 0, and at most " + MOST_SCALE);
    }
    drawn.check(reporting);
    check();
  }

  private void check() {
    reporting.within("--megabytes", megabytes, 1, MOST_MEGABYTES);
    reporting.within("--rows", rows, 1_000, 2_000_000_000);
    reporting.within("--line-items", lineItems, TpchTables.MIN_LINE_ITEMS, 2_000_000_000);
    if (generated != null && Files.exists(generated)) {
      throw mistake("--generate takes a new folder, but " + generated + " exists");
    }
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    nodes.forEach(count -> reporting.within("--nodes", count, 1, MOST_NODES));
    besideNodes.forEach(count -> reporting.within("--beside-nodes", count, 1, MOST_NODES));
    reporting.within("--most-runs", mostRuns, runs, Bounds.MAX_RUNS + SPARE_RUNS);
    boolean onlyRested = figures.equals(Set.of(Figure.RESTED));
    if (roundTrip.isGiven() && !onlyRested) {
      throw mistake("--round-trip cannot restart its nodes, so it takes only --figures rested");
    } else if (onlyRested && works.contains(JobKind.HOUR)) {
      throw mistake("the hour has no rests, so it needs --figures first or steady");
    }
    Set<String> unknown = new LinkedHashSet<>(systems);
    unknown.removeAll(List.of(SYSTEMS.split(",")));
    if (!unknown.isEmpty()) {
      throw mistake("--systems takes " + SYSTEMS + ", not " + String.join(",", unknown));
    }
  }

  private List<JobSystem> prepare(MapReducePlan plan) throws IOException, InterruptedException {
    Path programs = reporting.programs(NAME);
    List<JobSystem> measured = troupes(programs);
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

  private List<JobSystem> troupes(Path programs) throws IOException, InterruptedException {
    List<JobSystem> measured = new ArrayList<>();
    if (beside == null && systems.stream().noneMatch(name -> name.startsWith(TroupeJobs.NAME))) {
      return measured;
    }
    TroupeJobs troupe =
        TroupeJobs.of(
            roundTrip.deployment(), new TroupeJobs.Tuning(parameters, settings), programs);
    for (int count : nodes) {
      if (systems.contains(TroupeJobs.NAME)) {
        measured.add(troupe.on(count));
      }
      if (drawn != null && systems.contains(TroupeJobs.WATCH)) {
        measured.add(troupe.on(count).watching());
      }
      TroupeJobs handWritten = troupe.on(count).withHandWritten();
      if (systems.contains(TroupeJobs.HAND_WRITTEN) && works.stream().anyMatch(handWritten::does)) {
        measured.add(handWritten);
      }
    }
    if (beside != null) {
      TroupeJobs other = troupe.beside(checkoutBeside(beside, NAME).launcher());
      besideNodes.forEach(count -> measured.add(other.on(count)));
    }
    return measured;
  }
}
