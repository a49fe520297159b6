package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each task in a child JVM, of which there are as many as attempts at the same time. A child
 * serves one job; it ends after a failure, after a while without a task, and with this process,
 * however that ends.
 */
public final class ProcessTaskRunner implements TaskRunner {

  private static final Logger LOG = LoggerFactory.getLogger(ProcessTaskRunner.class);

  private final ChildSettings settings;
  private final List<Path> classPath;
  private final Children children;
  private final Map<AttemptId, Attempt> attempts = new ConcurrentHashMap<>();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> daemon(task, "troupe-task"));
  private final ScheduledExecutorService watch =
      Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "troupe-task-watch"));

  private final ScheduledFuture<?> checks;

  /** Keeps small files of its own in this folder, which it makes if need be. */
  public ProcessTaskRunner(Path folder, ChildSettings settings) throws IOException {
    this(folder, settings, List.of());
  }

  /**
   * The same.
   *
   * @param classPath jars and folders with the classes of jobs that bring no jar
   */
  public ProcessTaskRunner(Path folder, ChildSettings settings, List<Path> classPath)
      throws IOException {
    this.settings = settings;
    this.classPath = List.copyOf(classPath);
    children = new Children(Files.createDirectories(folder.toAbsolutePath()));
    long interval = settings.checkInterval().toMillis();
    checks = watch.scheduleWithFixedDelay(this::check, interval, interval, TimeUnit.MILLISECONDS);
  }

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public CompletionStage<MapResult> map(MapTask task, Consumer<TaskProgress> progress) {
    ChildOrder order = order(Optional.of(task), Optional.empty(), task.folder());
    return start(task.id(), task.job(), task.jar(), order, progress, ChildAnswer::map);
  }

  @Override
  public CompletionStage<ReduceResult> reduce(ReduceTask task, Consumer<TaskProgress> progress) {
    ChildOrder order = order(Optional.empty(), Optional.of(task), task.folder());
    return start(task.id(), task.job(), task.jar(), order, progress, ChildAnswer::reduce);
  }

  private ChildOrder order(Optional<MapTask> map, Optional<ReduceTask> reduce, Path folder) {
    return new ChildOrder(
        map,
        reduce,
        Optional.empty(),
        settings.engine(),
        folder.toAbsolutePath().resolve("log"),
        settings.logBytes());
  }

  private <T> CompletionStage<T> start(
      AttemptId id,
      JobSpec job,
      Optional<Path> jar,
      ChildOrder order,
      Consumer<TaskProgress> progress,
      Function<ChildAnswer, Optional<T>> result) {
    Attempt attempt = new Attempt(id, job, order, progress, System.nanoTime());
    attempts.put(id, attempt);
    CompletableFuture<T> done = new CompletableFuture<>();
    try {
      threads.execute(
          () -> {
            ChildAnswer answer = run(attempt, jar);
            attempts.remove(id);
            result
                .apply(answer)
                .ifPresentOrElse(done::complete, () -> done.completeExceptionally(failure(answer)));
          });
    } catch (RejectedExecutionException e) {
      attempts.remove(id);
      done.completeExceptionally(new TaskFailure(Fault.of(Fault.Kind.STOPPED, "closed"), e));
    }
    return done;
  }

  private static TaskFailure failure(ChildAnswer answer) {
    return new TaskFailure(
        answer
            .fault()
            .orElseGet(() -> Fault.of(Fault.Kind.PROTOCOL, "the answer is of another task")));
  }

  /** Runs the attempt, and waits for its end. */
  private ChildAnswer run(Attempt attempt, Optional<Path> jar) {
    String job = attempt.id().job();
    ChildProcess child;
    try {
      child = children.take(job, attempt.job(), jar.map(List::of).orElse(classPath));
    } catch (IOException e) {
      return ChildAnswer.of(Fault.of(Fault.Kind.DISK, "no JVM can be started for the task: " + e));
    }
    ChildAnswer answer = runIn(child, attempt);
    try {
      // After a failure the job's classes may be in any state.
      if (answer.fault().isEmpty()) {
        children.giveBack(job, child, System.nanoTime());
      } else {
        child.close();
      }
    } catch (IOException e) {
      LOG.warn("Files of a child JVM are left behind: {}", e.toString());
    }
    return answer;
  }

  private static ChildAnswer runIn(ChildProcess child, Attempt attempt) {
    ChildAnswer answer;
    try {
      answer = attempt.runIn(child) ? child.run(attempt.order()) : null;
    } catch (Frames.BreachException e) {
      String text = "the job's JVM breaks the protocol; does it write to FileDescriptor.out? ";
      answer = ChildAnswer.of(ChildEnd.fault(Fault.Kind.PROTOCOL, text + e.getMessage(), child));
    } catch (IOException e) {
      answer = ChildAnswer.of(ChildEnd.fault(child, attempt.job()));
    } catch (RuntimeException e) {
      answer = ChildAnswer.of(Fault.of(Fault.Kind.PROTOCOL, "the task cannot be sent: " + e));
    }
    Fault verdict = attempt.finish();
    return verdict == null ? answer : ChildAnswer.of(verdict);
  }

  private void check() {
    long now = System.nanoTime();
    try {
      attempts.values().forEach(attempt -> attempt.check(now));
      children.endOlderThan(now - settings.keepIdle().toNanos());
    } catch (IOException | RuntimeException e) {
      // Whatever it was, the other attempts are looked after the next time.
      LOG.warn("Child JVMs could not be looked after", e);
    }
  }

  @Override
  public void stop(AttemptId id) {
    Attempt attempt = attempts.get(id);
    if (attempt != null) {
      threads.execute(() -> stop(attempt));
    }
  }

  private static void stop(Attempt attempt) {
    attempt.end(Fault.of(Fault.Kind.STOPPED, attempt.id() + " was stopped"));
  }

  @Override
  public void endJob(String job) {
    threads.execute(
        () -> {
          try {
            children.endJob(job);
          } catch (IOException e) {
            LOG.warn("Files of a child JVM are left behind: {}", e.toString());
          }
        });
  }

  @Override
  public void close() {
    checks.cancel(false);
    watch.shutdown();
    threads.shutdown();
    attempts.values().forEach(ProcessTaskRunner::stop);
    try {
      children.close();
    } catch (IOException e) {
      LOG.warn("Files of a child JVM are left behind: {}", e.toString());
    }
  }
}
