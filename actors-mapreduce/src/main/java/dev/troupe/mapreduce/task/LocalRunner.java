package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.PartNames;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.scratch.LocalGuard;
import dev.troupe.mapreduce.task.check.AbsentField;
import dev.troupe.mapreduce.task.check.OptionalColumns;
import dev.troupe.mapreduce.task.check.ParameterCheck;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.output.EmptyParts;
import dev.troupe.mapreduce.task.output.FolderWriter;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.side.SideFolders;
import dev.troupe.mapreduce.task.skipped.SkippedRecords;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs a whole job in the thread that calls it, on local files: so that breakpoints in user code
 * are met, and as the sequential run with which others are compared. A map task reads one file, or
 * many small ones; paths of the job are those of the local disk.
 */
public final class LocalRunner {

  private static final EngineSettings SETTINGS = new EngineSettings(96 << 20, 64, false);
  private static final String EMPTY_PART = "without-rows";

  private final JobSpec job;
  private final JobClasses classes;
  private final Path folder;
  private final SortedMap<String, Long> counters = new TreeMap<>();
  private final List<List<ReduceTask.Segment>> partitions = new ArrayList<>();
  private final LocalVersions versions = new LocalVersions();
  private int maps;

  /** Where the first part without rows belongs, if the table has no other. */
  private Path firstEmpty;

  /** Null until a record is skipped. */
  private Path skippedList;

  private LocalRunner(JobSpec job, JobClasses classes, Path folder) {
    this.job = job;
    this.classes = classes;
    this.folder = folder;
    for (int i = 0; i < job.reducers(); i++) {
      partitions.add(new ArrayList<>());
    }
  }

  /**
   * Runs the job.
   *
   * @param loader knows the job's classes
   * @return its counters
   * @throws InvalidJobException if it cannot begin: an input is missing, or the output is there
   * @throws TaskFailure if a task fails
   */
  public static SortedMap<String, Long> run(JobSpec job, ClassLoader loader)
      throws IOException, TaskFailure {
    Class<?> mapper = new JobClasses(job, loader).mapperClass();
    ParameterCheck.checkNames(mapper, job.parameters());
    ParameterCheck.checkEffect(mapper, job.parameters(), List.of(job));
    return toEnd(job, loader).counters();
  }

  /**
   * Runs a chain of jobs, whose classes its own class loader finds.
   *
   * @return the counters of the step that has become the output
   * @throws InvalidJobException if a job cannot begin, or the output is there
   * @throws TaskFailure if a task fails
   */
  public static SortedMap<String, Long> run(
      Chain chain, List<String> inputs, String outputFolder, Map<String, String> parameters)
      throws IOException, TaskFailure, InterruptedException {
    try (JobLoader loader = JobLoader.of(chain.getClass().getClassLoader())) {
      return toEnd(chain, inputs, outputFolder, parameters, loader).counters();
    }
  }

  /** Runs a chain, and tells how it has ended as a cluster would. */
  @InternalApi
  public static JobStatus toEnd(
      Chain chain,
      List<String> inputs,
      String outputFolder,
      Map<String, String> parameters,
      JobLoader loader)
      throws IOException, TaskFailure, InterruptedException {
    ParameterCheck.checkNames(chain.getClass(), parameters);
    Path output = newOutput(outputFolder);
    try (TemporaryFolder steps = TemporaryFolder.beside(output)) {
      ChainRun run =
          new ChainRun(
              new LocalSteps(loader, steps, output, new HashMap<>()),
              inputs,
              steps.path().toString(),
              parameters);
      return loader.call(chain.getClass().getName(), () -> run.toEnd(chain, outputFolder));
    } catch (LocalSteps.Failed e) {
      throw e.failure();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Runs a job, and tells how it has ended as a cluster would. */
  @InternalApi
  public static JobStatus toEnd(JobSpec job, ClassLoader loader) throws IOException, TaskFailure {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-job-")) {
      JobClasses classes = new JobClasses(job, loader);
      Path output = newOutput(job.outputFolder());
      long begun = System.currentTimeMillis();
      OptionalColumns.check(job, classes, new LocalTree(), LocalFiles.PIECES);
      JobSpec ready = withBounds(withSideFiles(job, folder.path()), classes, folder.path());
      LocalRunner runner = new LocalRunner(ready, classes, folder.path());
      runner.run(output, jars(loader));
      return runner.status(begun);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** Classes are read from these as the job needs them. */
  private static List<String> jars(ClassLoader loader) {
    return loader instanceof JobClassLoader own
        ? Arrays.stream(own.getURLs())
            .map(url -> Path.of(URI.create(url.toString())))
            .filter(Files::isRegularFile)
            .map(Path::toString)
            .toList()
        : List.of();
  }

  private static Path newOutput(String folder) {
    Path output = Path.of(NativeText.fileName(folder));
    if (Files.exists(output)) {
      throw new InvalidJobException(
          "the output " + output + " is there already; only a cluster appends and replaces");
    }
    return output;
  }

  private static JobSpec withSideFiles(JobSpec job, Path folder) throws IOException {
    SortedMap<String, String> files = SideFiles.of(job.parameters());
    if (files.isEmpty()) {
      return job;
    }
    Path copies = Files.createDirectory(folder.resolve("side-files"));
    for (var file : files.entrySet()) {
      Path original = Path.of(NativeText.fileName(file.getValue()));
      Path copy = copies.resolve(NativeText.fileName(file.getKey()));
      if (Files.isDirectory(original)) {
        SideFolders.unpack(SideFolders.pack(original, folder.resolve("folder.zip")), copy);
      } else if (Files.isRegularFile(original)) {
        Files.copy(original, copy).toFile().setExecutable(true);
      } else {
        throw new InvalidJobException("there is no side file " + original);
      }
    }
    return SideFiles.in(copies, job);
  }

  private static JobSpec withBounds(JobSpec job, JobClasses classes, Path folder)
      throws IOException, TaskFailure {
    if (!KeySample.isNeeded(job)) {
      return job;
    }
    List<MapTask> samples = new ArrayList<>();
    for (JobSpec input : MapperInputs.of(job)) {
      samples.addAll(LocalFiles.samples(input, folder));
    }
    return KeySample.withBounds(job, samples, classes);
  }

  /** The parts come together beside the output, so that it appears whole or not at all. */
  private void run(Path output, List<String> jars) throws IOException, TaskFailure {
    for (String jar : jars) {
      versions.add(jar);
    }
    List<JobSpec> inputs = new ArrayList<>();
    List<InputListing> listings = new ArrayList<>();
    for (JobSpec input : MapperInputs.of(job)) {
      LoggedInput found = LocalFiles.input(input);
      versions.add(found.listing());
      listings.add(found.listing());
      inputs.add(LoggedFiles.keptIn(folder, input, found.logged()));
    }
    count(InputNotes.counters(InputNotes.noted(job, listings), new TreeMap<>()));
    try (TemporaryFolder beside = TemporaryFolder.beside(output)) {
      Path parts = Files.createDirectory(beside.path().resolve("output"));
      LocalGuard.run(folder, parts, () -> runTasks(inputs, listings, parts));
      versions.check(jars);
      Optional<String> refusal = AbsentField.refusal(job.parameters(), counters);
      if (refusal.isPresent()) {
        throw new InvalidJobException(refusal.get());
      }
      LocalFiles.addLog(
          TableWrite.of("local", TableWrite.withColumns(job, classes.outputColumns())), parts);
      beside.moveOut(parts, output);
    }
  }

  private void runTasks(List<JobSpec> inputs, List<InputListing> listings, Path parts)
      throws IOException, TaskFailure {
    for (int i = 0; i < inputs.size(); i++) {
      LocalFiles.Tasks tasks = LocalFiles.tasks(inputs.get(i), listings.get(i), folder);
      for (Split split : tasks.splits()) {
        keep(mapUnchanged(tasks.job(), split), parts);
      }
    }
    for (int i = 0; i < job.reducers(); i++) {
      ReduceResult result = reduce(i, partitions.get(i));
      keepPart(result.output(), result.counters(), part(parts, partName(i)));
    }
    if (firstEmpty != null && EmptyParts.areAll(job, counters)) {
      Files.move(folder.resolve(EMPTY_PART), firstEmpty);
    }
  }

  private void keep(MapResult result, Path parts) throws IOException {
    Path file = folder.resolve("map-" + maps);
    if (job.isMapOnly()) {
      Path part = part(parts, PartNames.ofMap(maps));
      keepPart(result.output(), result.counters(), part);
    } else {
      move(result.output(), file);
    }
    for (int i = 0; i < job.reducers(); i++) {
      partitions
          .get(i)
          .add(new ReduceTask.Segment(maps, file, result.offset(i), result.lengths().get(i)));
    }
    maps++;
  }

  private void keepPart(Path output, Map<String, Long> ofTask, Path part) throws IOException {
    if (!EmptyParts.areAll(job, ofTask)) {
      move(output, part);
    } else if (firstEmpty == null && EmptyParts.keepOne(job)) {
      firstEmpty = part;
      Files.move(output, folder.resolve(EMPTY_PART));
    } else {
      Files.delete(output);
    }
  }

  /** The output of a task that writes folders by a column has a file for each. */
  private static void move(Path output, Path to) throws IOException {
    if (!Files.isDirectory(output)) {
      Files.move(output, to);
      return;
    }
    for (var file : FolderWriter.filesIn(output).entrySet()) {
      Path parent = Files.createDirectories(to.resolveSibling(NativeText.fileName(file.getKey())));
      Files.move(file.getValue(), parent.resolve(to.getFileName()));
    }
  }

  private Path part(Path parts, String name) {
    return parts.resolve(name + OutputPacking.suffix(job));
  }

  private JobStatus status(long begunMillis) {
    return new JobStatus(
        "local",
        job.name(),
        job.outputFolder(),
        JobPhase.DONE,
        new TaskCount(maps, 0, maps, 1),
        new TaskCount(job.reducers(), 0, job.reducers(), 1),
        1,
        0,
        counters,
        "",
        begunMillis,
        System.currentTimeMillis());
  }

  /** The name of an output file. */
  public static String partName(int partition) {
    return PartNames.ofReduce(partition);
  }

  private MapResult mapUnchanged(JobSpec ofInput, Split split) throws IOException, TaskFailure {
    List<String> files = LocalFiles.paths(split);
    versions.check(files);
    try {
      return map(ofInput, split);
    } finally {
      versions.check(files); // a change also explains a failure
    }
  }

  private MapResult map(JobSpec ofInput, Split split) throws IOException, TaskFailure {
    byte[] head = LocalFiles.head(split);
    Path input = LocalFiles.input(ofInput, split, head, folder);
    Map<Long, String> causes = new TreeMap<>();
    while (true) {
      try {
        AttemptId id = new AttemptId("local", TaskId.map(maps), causes.size());
        JobSpec spec = SkippedRecords.withCauses(ofInput, causes);
        MapTask task =
            new MapTask(
                id,
                spec,
                split,
                input,
                head,
                List.copyOf(causes.keySet()),
                folder,
                Optional.empty());
        MapResult result = MapRun.run(task, classes, SETTINGS, TaskStatus.local());
        countTask(result.counters());
        return result;
      } catch (TaskFailure e) {
        causes.put(badRecord(e), e.fault().text());
      }
    }
  }

  private ReduceResult reduce(int partition, List<ReduceTask.Segment> segments)
      throws IOException, TaskFailure {
    Map<Long, String> causes = new TreeMap<>();
    while (true) {
      try {
        AttemptId id = new AttemptId("local", TaskId.reduce(partition), causes.size());
        JobSpec spec = SkippedRecords.withCauses(job, causes);
        ReduceTask task =
            new ReduceTask(
                id, spec, segments, List.copyOf(causes.keySet()), folder, Optional.empty());
        ReduceResult result = ReduceRun.run(task, classes, SETTINGS, TaskStatus.local());
        countTask(result.counters());
        return result;
      } catch (TaskFailure e) {
        causes.put(badRecord(e), e.fault().text());
      }
    }
  }

  /** The record that the next attempt leaves out (§4.6); fails if the job does not allow that. */
  private long badRecord(TaskFailure failure) throws TaskFailure {
    if (!job.skipBadRecords() || failure.fault().record() < 0) {
      throw failure;
    }
    return failure.fault().record();
  }

  /** Also adds the task's skipped records to the job's list, which outlasts the run. */
  private void countTask(SortedMap<String, Long> ofTask) throws IOException {
    count(ofTask);
    Path list = SkippedRecords.fileIn(folder);
    if (Files.exists(list)) {
      if (skippedList == null) {
        skippedList = Files.createTempFile("troupe-skipped-", ".json");
      }
      try (OutputStream out = Files.newOutputStream(skippedList, StandardOpenOption.APPEND)) {
        Files.copy(list, out);
      }
      Files.delete(list);
      long skipped = ofTask.getOrDefault(Counters.SKIPPED_RECORDS, 0L);
      counters.merge(SkippedRecords.KEPT_IN + skippedList, skipped, Long::sum);
    }
  }

  private void count(SortedMap<String, Long> more) {
    more.forEach((name, value) -> counters.merge(name, value, Long::sum));
  }
}
