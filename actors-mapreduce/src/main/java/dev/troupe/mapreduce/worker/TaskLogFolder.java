package dev.troupe.mapreduce.worker;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.scratch.FileBytes;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.NodeClock;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The task logs on a node's disk, as {@code JOB/TASK-ATTEMPT.log}. They outlive their job, within
 * limits of size and age. All methods block, and are safe for all threads.
 */
public final class TaskLogFolder {

  /** {@code reference.conf} explains them. */
  public record Limits(long bytes, Duration age) {
    private static final String SIZE = "troupe.mapreduce.task.logs-max-size";
    private static final String AGE = "troupe.mapreduce.task.logs-max-age";

    /** Throws a {@link ConfigException} that names the key of a wrong value. */
    public static Limits of(Config config) {
      if (config.getBytes(SIZE) < 64 << 10) {
        throw new ConfigException.BadValue(
            config.getValue(SIZE).origin(), SIZE, "must be at least 64 KiB");
      }
      if (config.getDuration(AGE).toSeconds() < 1) {
        throw new ConfigException.BadValue(
            config.getValue(AGE).origin(), AGE, "must be at least 1 s");
      }
      return new Limits(config.getBytes(SIZE), config.getDuration(AGE));
    }
  }

  private record Stored(File file, long millis, long space) {
    /** Empty for administrators. */
    Optional<String> owner() {
      return JobOwner.of(file.getParentFile().getName());
    }
  }

  /** The space of a short file, which thus limits their number too. */
  private static final int BLOCK = 4 << 10;

  private static final Pattern NAME = Pattern.compile("(.+)-([0-9]{1,10})\\.log");

  private final Path root;
  private final Limits limits;
  private final NodeClock clock;

  /** What the last {@link #trim} has left, and the logs that were closed since. */
  private long space;

  /** The folder is made with the first log. */
  public TaskLogFolder(Path root, Limits limits, NodeClock clock) {
    this.root = root;
    this.limits = limits;
    this.clock = clock;
  }

  Limits limits() {
    return limits;
  }

  private Path file(AttemptId attempt) {
    return root.resolve(attempt.job()).resolve(attempt.task() + "-" + attempt.attempt() + ".log");
  }

  /** Begins the log of an attempt. Closing it deletes old logs if there are too many. */
  public synchronized OutputStream open(AttemptId attempt) throws IOException {
    Path path = file(attempt);
    Files.createDirectories(path.getParent());
    return new FileOutputStream(path.toFile()) {
      private boolean closed;

      @Override
      public void close() throws IOException {
        if (!closed) {
          closed = true;
          super.close();
          added(path.toFile().length());
        }
      }
    };
  }

  private synchronized void added(long bytes) {
    space += Math.max(BLOCK, bytes);
    if (space > limits.bytes()) {
      trim();
    }
  }

  /** The logs of a job, or of one of its tasks, by task and attempt. A chain has its steps' too. */
  List<TaskLog> list(String node, String job, Optional<TaskId> wanted) {
    Stream<String> steps =
        filesIn(root.toFile()).stream()
            .map(File::getName)
            .filter(name -> ChainJob.chainOf(name).equals(Optional.of(job)));
    return Stream.concat(Stream.of(job), steps)
        .flatMap(one -> ownLogs(node, one, wanted).stream())
        .sorted(TaskLog.ORDER)
        .toList();
  }

  private List<TaskLog> ownLogs(String node, String job, Optional<TaskId> wanted) {
    List<TaskLog> logs = new ArrayList<>();
    for (File file : JobPaths.isId(job) ? filesIn(root.resolve(job).toFile()) : List.<File>of()) {
      Matcher name = NAME.matcher(file.getName());
      Optional<TaskId> task = name.matches() ? TaskLogs.task(name.group(1)) : Optional.empty();
      if (task.isPresent() && (wanted.isEmpty() || wanted.equals(task))) {
        AttemptId attempt = new AttemptId(job, task.get(), (int) Long.parseLong(name.group(2)));
        logs.add(new TaskLog(node, attempt, file.length()));
      }
    }

    return logs;
  }

  /** Nothing if there is no such log. */
  byte[] read(AttemptId attempt, long offset, int max) throws IOException {
    if (!JobPaths.isId(attempt.job()) || offset < 0 || max < 0) {
      return new byte[0];
    }
    try (FileChannel file = FileChannel.open(file(attempt));
        InputStream in = Channels.newInputStream(file)) {
      file.position(Math.min(offset, file.size()));
      return in.readNBytes(max);
    } catch (NoSuchFileException e) {
      return new byte[0];
    }
  }

  /** The space that they take, with those of running attempts. */
  public long bytes() {
    return new FileBytes().addFolder(root).sum();
  }

  /** Gives space back to a disk that is short of it. */
  public void deleteOlderHalf() {
    trimTo(bytes() / 2);
  }

  /**
   * Deletes the logs that are too old, then the oldest of the users with the most until some space
   * is free.
   */
  void trim() {
    trimTo(limits.bytes());
  }

  private synchronized void trimTo(long limit) {
    List<File> jobs = filesIn(root.toFile());
    List<Stored> all =
        jobs.stream()
            .flatMap(job -> filesIn(job).stream())
            .filter(TaskLogFolder::isLog)
            .map(file -> new Stored(file, file.lastModified(), Math.max(BLOCK, file.length())))
            .sorted(Comparator.comparingLong(Stored::millis))
            .toList();
    space = all.stream().mapToLong(Stored::space).sum();
    // An eighth less than the limit, or each further log would need this search.
    long goal = space > limit ? limit - limit / 8 : space;
    long oldest = clock.wallMillis() - limits.age().toMillis();
    Map<Optional<String>, Deque<Stored>> kept = new HashMap<>();
    Map<Optional<String>, Long> held = new HashMap<>();
    for (Stored log : all) {
      if (log.millis() < oldest) {
        delete(log);
      } else {
        kept.computeIfAbsent(log.owner(), any -> new ArrayDeque<>()).add(log);
        held.merge(log.owner(), log.space(), Long::sum);
      }
    }
    while (space > goal && !held.isEmpty()) {
      Optional<String> max = Collections.max(held.keySet(), Comparator.comparing(held::get));
      Stored log = kept.get(max).remove();
      held.compute(max, (owner, bytes) -> bytes > log.space() ? bytes - log.space() : null);
      delete(log);
    }
  }

  private void delete(Stored log) {
    if (log.file().delete()) {
      space -= log.space();
      log.file().getParentFile().delete(); // only an empty one goes
    }
  }

  private static boolean isLog(File file) {
    Matcher name = NAME.matcher(file.getName());
    return name.matches() && TaskLogs.task(name.group(1)).isPresent();
  }

  private static List<File> filesIn(File folder) {
    File[] files = folder.listFiles();
    return files == null ? List.of() : List.of(files);
  }
}
