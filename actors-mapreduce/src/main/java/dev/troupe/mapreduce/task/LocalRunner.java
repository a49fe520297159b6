package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs a whole job in the thread that calls it, on local files: so that breakpoints in user code
 * are met, and as the sequential run with which others are compared. A map task reads one file, or
 * many small ones; paths of the job are those of the local disk.
 */
public final class LocalRunner {

  private static final EngineSettings SETTINGS = new EngineSettings(96 << 20, 64, false);

  private final JobSpec job;
  private final JobClasses classes;
  private final Path folder;
  private final SortedMap<String, Long> counters = new TreeMap<>();

  private LocalRunner(JobSpec job, JobClasses classes, Path folder) {
    this.job = job;
    this.classes = classes;
    this.folder = folder;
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
    JobClasses classes = new JobClasses(job, loader);
    Path output = Path.of(job.outputFolder());
    if (Files.exists(output)) {
      throw new InvalidJobException("the output " + output + " is there already");
    }
    Path folder = Files.createTempDirectory("troupe-job-");
    try {
      LocalRunner runner = new LocalRunner(job, classes, folder);
      if (KeySample.isNeeded(job)) {
        runner = new LocalRunner(runner.withBounds(), classes, folder);
      }
      runner.run(output);
      return runner.counters;
    } finally {
      delete(folder);
    }
  }

  private JobSpec withBounds() throws IOException, TaskFailure {
    List<MapTask> samples = LocalFiles.samples(job, folder);
    return KeySample.withBounds(job, samples, classes);
  }

  private MapTask mapTask(int number, Split split, Path input, byte[] head, List<Long> skip) {
    AttemptId id = new AttemptId("local", TaskId.map(number), skip.size());
    return new MapTask(id, job, split, input, head, skip, folder, Optional.empty());
  }

  private void run(Path output) throws IOException, TaskFailure {
    List<List<ReduceTask.Segment>> partitions = new ArrayList<>();
    for (int i = 0; i < job.reducers(); i++) {
      partitions.add(new ArrayList<>());
    }
    int map = 0;
    InputListing listing = LocalFiles.listing(job);
    count(InputNotes.counters(InputNotes.noted(job, List.of(listing)), new TreeMap<>()));
    for (Split split : LocalFiles.tasks(job, listing, folder)) {
      MapResult result = map(map, split);
      Path file = Files.move(result.output(), folder.resolve("map-" + map));
      for (int i = 0; i < job.reducers(); i++) {
        partitions
            .get(i)
            .add(new ReduceTask.Segment(map, file, result.offset(i), result.lengths().get(i)));
      }
      map++;
    }
    Files.createDirectories(output);
    for (int i = 0; i < job.reducers(); i++) {
      Files.move(
          reduce(i, partitions.get(i)).output(),
          output.resolve(partName(i) + OutputPacking.suffix(job)));
    }
  }

  /** The name of an output file. */
  public static String partName(int partition) {
    return String.format(Locale.ROOT, "part-r-%05d", partition);
  }

  private MapResult map(int number, Split split) throws IOException, TaskFailure {
    byte[] head = LocalFiles.head(split);
    Path input = LocalFiles.input(job, split, head, folder);
    List<Long> skip = new ArrayList<>();
    while (true) {
      try {
        MapTask task = mapTask(number, split, input, head, List.copyOf(skip));
        MapResult result = MapRun.run(task, classes, SETTINGS, TaskStatus.local());
        count(result.counters());
        return result;
      } catch (TaskFailure e) {
        skip.add(badRecord(e));
      }
    }
  }

  private ReduceResult reduce(int partition, List<ReduceTask.Segment> segments) throws TaskFailure {
    List<Long> skip = new ArrayList<>();
    while (true) {
      try {
        AttemptId id = new AttemptId("local", TaskId.reduce(partition), skip.size());
        ReduceTask task =
            new ReduceTask(id, job, segments, List.copyOf(skip), folder, Optional.empty());
        ReduceResult result = ReduceRun.run(task, classes, SETTINGS, TaskStatus.local());
        count(result.counters());
        return result;
      } catch (TaskFailure e) {
        skip.add(badRecord(e));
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

  private void count(SortedMap<String, Long> more) {
    more.forEach((name, value) -> counters.merge(name, value, Long::sum));
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
