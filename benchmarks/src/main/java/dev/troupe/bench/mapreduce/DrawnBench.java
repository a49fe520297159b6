package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drawn.DeltaLog;
import dev.troupe.bench.drawn.Draw;
import dev.troupe.bench.drawn.Input;
import dev.troupe.bench.drawn.Work;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.work.Stint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs drawn works on systems that stay up for all of them. DuckDB also generates the inputs, and
 * reads every system's result to compare it with its own.
 */
public final class DrawnBench {
  private static final List<String> DELTA_LAKE =
      List.of(
          "-Dspark.sql.extensions=io.delta.sql.DeltaSparkSessionExtension",
          "-Dspark.sql.catalog.spark_catalog=org.apache.spark.sql.delta.catalog.DeltaCatalog",
          // Its default of 50 suits a cluster, and would slow each command here.
          "-Dspark.databricks.delta.snapshotPartitions=2");

  /**
   * What is measured, and where.
   *
   * @param inputs keeps the tables
   * @param files keeps each work's sources and requests, for a reader
   * @param folder is emptied, and has all else
   */
  public record Plan(
      Draw draw, List<Integer> works, Method method, Path inputs, Path files, Path folder) {}

  private final Plan plan;
  private final Consumer<String> progress;
  private final Map<String, Contender> contenders = new LinkedHashMap<>();
  private JvmRunner duckDb;

  /**
   * @param progress is told each work's figures when it has ended
   */
  public DrawnBench(Plan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
  }

  /**
   * Measures all; once. A work that fails or has a wrong result is noted, and the others go on.
   *
   * @param systems of which DuckDB is one
   * @param partial is given what is known after each work
   */
  public DrawnTimes run(List<JobSystem> systems, Consumer<DrawnTimes> partial)
      throws IOException, InterruptedException {
    Folders.empty(plan.folder());
    DrawnTimes times =
        new DrawnTimes(
            systems.stream().map(JobSystem::name).toList(),
            systems.stream().filter(TroupeJobs.class::isInstance).map(JobSystem::name).toList());
    try {
      for (JobSystem system : systems) {
        contenders.put(system.name(), start(system, plan.folder().resolve(system.name())));
      }
      for (int number : plan.works()) {
        progress.accept(times.add(measure(number)));
        partial.accept(times);
      }
    } finally {
      for (Contender contender : contenders.values()) {
        contender.runner().close();
      }
    }
    Folders.delete(plan.folder());
    return times;
  }

  private Contender start(JobSystem system, Path folder) throws IOException, InterruptedException {
    if (system instanceof TroupeJobs troupe) {
      return new ClusterContender(troupe.start(folder), troupe, plan.inputs());
    }
    PeerJobs peer = (PeerJobs) system;
    boolean isSpark = peer.kind() != PeerJobs.Kind.DUCKDB;
    JvmRunner runner = peer.start(folder, isSpark ? DELTA_LAKE : List.of());
    if (!isSpark) {
      duckDb = runner;
    }
    return new PeerContender(runner, isSpark, plan.inputs());
  }

  private DrawnTimes.Row measure(int number) throws IOException, InterruptedException {
    Work work = plan.draw().work(number);
    for (Input input : work.inputs()) {
      provide(input, work.changes() && input.equals(work.inputs().get(0)));
    }
    Path files = plan.files().resolve(plan.draw().seed() + "-" + number);
    write(work, files);
    Map<String, Series> series = new LinkedHashMap<>();
    Map<String, String> digests = new LinkedHashMap<>();
    List<String> faults = new ArrayList<>();
    for (var entry : contenders.entrySet()) {
      Contender contender = entry.getValue();
      try {
        Series jobs = series(contender, work, files, number + "-");
        digests.put(
            entry.getKey(), digest(work, contender.output(number + "-" + jobs.jobs().size())));
        series.put(entry.getKey(), jobs);
      } catch (IOException e) {
        faults.add(entry.getKey() + " has failed: " + e.getMessage());
      }
      contender.clear(!series.containsKey(entry.getKey()));
    }
    String expected = digests.get(DrawnTimes.DUCKDB);
    if (expected != null) {
      digests.forEach(
          (system, digest) ->
              work.outcome()
                  .difference(digest, expected)
                  .ifPresent(what -> faults.add(system + " differs from DuckDB: it has " + what)));
    }
    if (work.changes()) {
      series.remove(DrawnTimes.DUCKDB);
    }
    return new DrawnTimes.Row(number, plan.draw().group(number), work.title(), series, faults);
  }

  private Series series(Contender contender, Work work, Path files, String prefix)
      throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch(contender.runner());
    double before = watch.processorSeconds();
    List<Stint> jobs = new ArrayList<>();
    while (plan.method().goesOn(jobs.stream().map(Stint::seconds).toList())) {
      String job = prefix + (jobs.size() + 1);
      contender.prepare(work, job);
      MapReduceBench.settleDisk();
      jobs.add(watch.time(0, () -> contender.run(work, files, job)));
    }
    if (plan.method().has(Method.Figure.STEADY)) {
      watch.awaitRest();
    }
    return new Series(plan.method(), jobs, List.of(), watch.processorSeconds() - before);
  }

  private String digest(Work work, Path output) throws IOException {
    Path file = plan.folder().resolve("digest.csv");
    String query = work.outcome().digest(output);
    try {
      duckDb.request(Work.SCRIPT, List.of("COPY (" + query + ") TO '" + file + "' (HEADER false)"));
    } catch (IOException e) {
      duckDb.restart();
      throw new IOException("its result cannot be read: " + e.getMessage(), e);
    }
    return Files.readString(file).strip();
  }

  private void provide(Input input, boolean withLog) throws IOException {
    Path folder = plan.inputs().resolve(input.folder());
    if (!Files.exists(folder)) {
      Path draft = plan.inputs().resolve(input.folder() + ".part");
      Folders.empty(draft);
      duckDb.request(Work.SCRIPT, input.generator(draft.toString()));
      if (withLog) {
        DeltaLog.write(input, draft);
      }
      Files.move(draft, folder);
    }
  }

  private static void write(Work work, Path folder) throws IOException {
    Folders.empty(folder);
    for (var file : work.files().entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    Files.writeString(folder.resolve("troupe.txt"), String.join(" ", work.troupe()) + "\n");
    Files.write(folder.resolve("spark.txt"), work.spark());
    Files.write(folder.resolve("duckdb.txt"), work.duckDb());
  }
}
