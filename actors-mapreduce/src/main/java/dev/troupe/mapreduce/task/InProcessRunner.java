package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs tasks in this JVM, on an executor that is handed in: for simulations, and for tests of what
 * stands above. Classes come from this JVM's class path. User code that loops or calls {@code
 * System.exit} is not kept from it; an attempt that has begun is not stopped, but its result is
 * dropped.
 */
@InternalApi
public final class InProcessRunner implements TaskRunner {

  private final Executor executor;
  private final EngineSettings settings;
  private final Map<AttemptId, CompletableFuture<?>> attempts = new ConcurrentHashMap<>();

  public InProcessRunner(Executor executor, EngineSettings settings) {
    this.executor = executor;
    this.settings = settings;
  }

  @Override
  public CompletionStage<MapResult> map(MapTask task, Consumer<TaskProgress> progress) {
    TaskStatus status = TaskStatus.local();
    return start(
        task.id(), status, progress, () -> MapRun.run(task, classes(task.job()), settings, status));
  }

  @Override
  public CompletionStage<ReduceResult> reduce(ReduceTask task, Consumer<TaskProgress> progress) {
    TaskStatus status = TaskStatus.local();
    return start(
        task.id(),
        status,
        progress,
        () -> ReduceRun.run(task, classes(task.job()), settings, status));
  }

  private static JobClasses classes(JobSpec job) throws TaskFailure {
    try {
      return new JobClasses(job, InProcessRunner.class.getClassLoader());
    } catch (InvalidJobException e) {
      throw new TaskFailure(Fault.of(Fault.Kind.BAD_JOB, e.getMessage()), e);
    }
  }

  private <T> CompletionStage<T> start(
      AttemptId id, TaskStatus status, Consumer<TaskProgress> progress, Callable<T> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    attempts.put(id, result);
    executor.execute(
        () -> {
          if (!result.isDone()) {
            complete(result, task);
            progress.accept(status.progress());
          }
          attempts.remove(id);
        });
    return result;
  }

  private static <T> void complete(CompletableFuture<T> result, Callable<T> task) {
    try {
      result.complete(task.call());
    } catch (TaskFailure e) {
      result.completeExceptionally(e);
    } catch (Exception e) {
      // Nothing else is thrown; if it is, the attempt must end all the same.
      result.completeExceptionally(
          new TaskFailure(Fault.of(Fault.Kind.PROTOCOL, "the engine itself fails: " + e), e));
    }
  }

  @Override
  public void stop(AttemptId attempt) {
    CompletableFuture<?> result = attempts.get(attempt);
    if (result != null) {
      result.completeExceptionally(
          new TaskFailure(Fault.of(Fault.Kind.STOPPED, attempt + " was stopped")));
    }
  }

  @Override
  public void close() {
    attempts.keySet().forEach(this::stop);
  }
}
