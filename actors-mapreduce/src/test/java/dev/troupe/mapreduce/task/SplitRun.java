package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Runs a job as a cluster does: in splits, each brought to a folder of its own, with a runner. */
public final class SplitRun {

  private final TaskRunner runner;
  private final Path folder;
  private final long chunkBytes;
  private final SortedMap<String, Long> counters = new TreeMap<>();
  private final Optional<Path> jar;
  private int folders;

  /** The job's classes are those of the tests. */
  public SplitRun(TaskRunner runner, Path folder, long chunkBytes) {
    this(runner, folder, chunkBytes, classes());
  }

  public SplitRun(TaskRunner runner, Path folder, long chunkBytes, Path jar) {
    this.jar = Optional.of(jar);
    this.runner = runner;
    this.folder = folder;
    this.chunkBytes = chunkBytes;
  }

  public SortedMap<String, Long> counters() {
    return counters;
  }

  /** The content of the output files. */
  public List<String> run(JobSpec asked) throws IOException, TaskFailure {
    JobSpec job = KeySample.isNeeded(asked) ? withBounds(asked) : asked;
    List<List<ReduceTask.Segment>> partitions = new ArrayList<>();
    for (int i = 0; i < job.reducers(); i++) {
      partitions.add(new ArrayList<>());
    }
    int map = 0;
    for (Split split : LocalSplits.of(job, chunkBytes)) {
      MapResult result = await(runner.map(mapTask(job, map, split), progress -> {}));
      count(result.counters());
      for (int i = 0; i < job.reducers(); i++) {
        long length = result.lengths().get(i);
        partitions
            .get(i)
            .add(new ReduceTask.Segment(map, result.output(), result.offset(i), length));
      }
      map++;
    }
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < job.reducers(); i++) {
      ReduceTask task = reduceTask(job, i, partitions.get(i));
      ReduceResult result = await(runner.reduce(task, progress -> {}));
      count(result.counters());
      parts.add(Files.readString(result.output()));
    }
    return parts;
  }

  private JobSpec withBounds(JobSpec job) throws IOException, TaskFailure {
    List<MapTask> samples = new ArrayList<>();
    for (Split piece : KeySample.pieces(LocalSplits.of(job, chunkBytes), 32)) {
      samples.add(mapTask(job, samples.size(), piece));
    }
    return KeySample.withBounds(job, samples, new JobClasses(job, SplitRun.class.getClassLoader()));
  }

  /** A task whose input is on the disk. */
  public MapTask mapTask(JobSpec job, int number, Split split) throws IOException {
    Path own = newFolder();
    byte[] head = LocalFiles.head(split);
    Path input = folder.resolve(own.getFileName() + "-input");
    LocalFiles.copy(job, split, head, input);
    AttemptId id = new AttemptId("job", TaskId.map(number), 0);
    return new MapTask(id, job, split, input, head, List.of(), own, jar);
  }

  public ReduceTask reduceTask(JobSpec job, int partition, List<ReduceTask.Segment> segments)
      throws IOException {
    AttemptId id = new AttemptId("job", TaskId.reduce(partition), 0);
    return new ReduceTask(id, job, segments, List.of(), newFolder(), jar);
  }

  /** The tests' own classes, in place of a jar. */
  private static Path classes() {
    try {
      return Path.of(SplitRun.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private Path newFolder() throws IOException {
    return Files.createDirectories(folder.resolve("attempt-" + folders++));
  }

  private void count(SortedMap<String, Long> more) {
    more.forEach((name, value) -> counters.merge(name, value, Long::sum));
  }

  /** The result of an attempt. */
  public static <T> T await(CompletionStage<T> stage) throws TaskFailure {
    CompletableFuture<T> future = stage.toCompletableFuture();
    try {
      return future.join();
    } catch (CompletionException e) {
      throw (TaskFailure) e.getCause();
    }
  }
}
