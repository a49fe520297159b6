package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapRun;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceRun;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.mapreduce.task.TaskStatus;
import dev.troupe.mapreduce.task.child.ChildSettings;
import dev.troupe.mapreduce.task.version.CodeVersion;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs each attempt on a thread of this JVM, within the job's limits of time. A thread cannot be
 * killed: an attempt that is ended gets an interrupt, and its result is dropped.
 */
final class ThreadRunner implements TaskRunner {
  private static final Duration TO_END = Duration.ofSeconds(2);

  @FunctionalInterface
  private interface Task<T> {
    T run(JobClasses classes, TaskStatus status) throws TaskFailure;
  }

  private final ClassLoader loader;
  private final ChildSettings settings;
  private final Cancellable checks;

  /** Until their threads have ended. */
  private final Map<AttemptId, Attempt<?>> attempts = new ConcurrentHashMap<>();

  ThreadRunner(ActorSystem<?> system, ChildSettings settings) {
    this.loader = system.dynamicAccess().classLoader();
    this.settings = settings;
    Duration interval = settings.checkInterval();
    Runnable check = () -> attempts.values().forEach(Attempt::check);
    this.checks =
        system
            .scheduler()
            .scheduleWithFixedDelay(interval, interval, check, system.executionContext());
  }

  @Override
  public CompletionStage<MapResult> map(MapTask task, Consumer<TaskProgress> progress) {
    Task<MapResult> run = (classes, status) -> MapRun.run(task, classes, settings.engine(), status);
    return new Attempt<>(task.id(), task.job(), progress, run).start();
  }

  @Override
  public CompletionStage<ReduceResult> reduce(ReduceTask task, Consumer<TaskProgress> progress) {
    Task<ReduceResult> run =
        (classes, status) -> ReduceRun.run(task, classes, settings.engine(), status);
    return new Attempt<>(task.id(), task.job(), progress, run).start();
  }

  @Override
  public void stop(AttemptId id) {
    Attempt<?> attempt = attempts.get(id);
    if (attempt != null) {
      attempt.end(Fault.of(Fault.Kind.STOPPED, id + " was stopped"));
    }
  }

  /** Waits for the threads, so that none writes into a folder that the next node opens. */
  @Override
  public void close() {
    checks.cancel();
    List<Attempt<?>> left = List.copyOf(attempts.values());
    left.forEach(attempt -> stop(attempt.id));
    long end = System.nanoTime() + TO_END.toNanos();
    try {
      for (Attempt<?> attempt : left) {
        TimeUnit.NANOSECONDS.timedJoin(attempt.thread, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Attempt<T> {
    private final AttemptId id;
    private final JobSpec job;
    private final Consumer<TaskProgress> progress;
    private final Thread thread;
    private final TaskStatus status = TaskStatus.local();
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final long started = System.nanoTime();
    private long lastSign = started;
    private long signs;
    private long pauses;

    Attempt(AttemptId id, JobSpec job, Consumer<TaskProgress> progress, Task<T> task) {
      this.id = id;
      this.job = job;
      this.progress = progress;
      this.thread = new Thread(() -> run(task), "troupe-task-" + id);
    }

    CompletionStage<T> start() {
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      attempts.put(id, this);
      thread.start();
      return result;
    }

    private void run(Task<T> task) {
      try {
        CodeVersion.check(job, loader);
        result.complete(task.run(new JobClasses(job, loader), status));
      } catch (TaskFailure e) {
        result.completeExceptionally(e);
      } catch (InvalidJobException e) {
        fail(Fault.of(Fault.Kind.BAD_JOB, e.getMessage()));
      } catch (OutOfMemoryError e) {
        fail(Fault.of(Fault.Kind.OUT_OF_MEMORY, "the node's heap is too small for the task"));
      } catch (RuntimeException | Error e) {
        fail(Fault.of(Fault.Kind.USER_CODE, "the task fails: " + e));
      } finally {
        attempts.remove(id, this);
      }
    }

    void check() {
      long now = System.nanoTime();
      if (result.isDone()) {
        return;
      }
      if (status.signs() != signs) {
        signs = status.signs();
        lastSign = now;
        progress.accept(status.progress());
      } else if (status.pauses() != pauses) {
        pauses = status.pauses();
        lastSign = now;
      }
      if (now - lastSign > job.silence().toNanos()) {
        giveUp("no progress for", job.silence(), "job.silence-seconds");
      } else if (now - started > job.limit().toNanos()) {
        giveUp("not done within", job.limit(), "job.limit-seconds");
      }
    }

    private void giveUp(String why, Duration limit, String parameter) {
      String text = "%s %s s, which %s changes".formatted(why, limit.toSeconds(), parameter);
      String trace =
          Arrays.stream(thread.getStackTrace())
              .map(frame -> "\tat " + frame)
              .collect(Collectors.joining("\n", "it was here:\n", ""));
      end(new Fault(Fault.Kind.TIME_OUT, text, trace, status.record(), -1));
    }

    void end(Fault fault) {
      fail(fault);
      thread.interrupt();
    }

    private void fail(Fault fault) {
      result.completeExceptionally(new TaskFailure(fault));
    }
  }
}
