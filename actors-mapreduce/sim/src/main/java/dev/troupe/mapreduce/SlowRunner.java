package dev.troupe.mapreduce;

import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.TaskRunner;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Lets tasks take virtual time, so that there is something to be interrupted, and break at times.
 */
final class SlowRunner implements TaskRunner {

  private final TaskRunner runner;
  private final Function<AttemptId, Duration> duration;
  private final BiConsumer<Duration, Runnable> after;
  private final Supplier<Optional<Fault>> breaks;
  private final Consumer<AttemptId> begins;
  private final IntConsumer watch;
  private final boolean cold;
  private final Supplier<String> noSandbox;
  private final Map<String, CompletableFuture<?>> waiting = new TreeMap<>();

  /**
   * @param runner does the work when the time is over
   * @param duration of an attempt
   * @param after does something later
   * @param breaks what breaks the next task instead of its end
   * @param begins is told of each attempt whose time is over, just before it does its work
   * @param watch is told how many tasks run, whenever one is added
   * @param cold whether it says that it has no JVM
   */
  SlowRunner(
      TaskRunner runner,
      Function<AttemptId, Duration> duration,
      BiConsumer<Duration, Runnable> after,
      Supplier<Optional<Fault>> breaks,
      Consumer<AttemptId> begins,
      IntConsumer watch,
      boolean cold,
      Supplier<String> noSandbox) {
    this.noSandbox = noSandbox;
    this.runner = runner;
    this.duration = duration;
    this.after = after;
    this.breaks = breaks;
    this.begins = begins;
    this.watch = watch;
    this.cold = cold;
  }

  @Override
  public String whyNoSandbox() {
    return noSandbox.get();
  }

  @Override
  public boolean isCold() {
    return cold;
  }

  @Override
  public CompletionStage<MapResult> map(MapTask task, Consumer<TaskProgress> progress) {
    return later(task.id(), progress, () -> runner.map(task, progress));
  }

  @Override
  public CompletionStage<ReduceResult> reduce(ReduceTask task, Consumer<TaskProgress> progress) {
    return later(task.id(), progress, () -> runner.reduce(task, progress));
  }

  private <T> CompletionStage<T> later(
      AttemptId id, Consumer<TaskProgress> progress, Supplier<CompletionStage<T>> work) {
    CompletableFuture<Boolean> waits = new CompletableFuture<>();
    waiting.put(id.toString(), waits);
    watch.accept(waiting.size());
    Duration half = duration.apply(id).dividedBy(2);
    after.accept(half, () -> progress.accept(new TaskProgress(1, 2, 0)));
    after.accept(half.multipliedBy(2), () -> waits.complete(true));
    return waits.thenCompose(
        over -> {
          waiting.remove(id.toString());
          Optional<Fault> broken = breaks.get();
          if (broken.isPresent()) {
            return CompletableFuture.failedStage(new TaskFailure(broken.get()));
          }
          begins.accept(id);
          return work.get();
        });
  }

  @Override
  public void stop(AttemptId attempt) {
    CompletableFuture<?> waits = waiting.remove(attempt.toString());
    if (waits == null) {
      runner.stop(attempt);
    } else {
      waits.completeExceptionally(
          new TaskFailure(Fault.of(Fault.Kind.STOPPED, attempt + " was stopped")));
    }
  }

  @Override
  public void endJob(String job) {
    runner.endJob(job);
  }

  @Override
  public void close() {
    runner.close();
  }
}
