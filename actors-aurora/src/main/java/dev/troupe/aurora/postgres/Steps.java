package dev.troupe.aurora.postgres;

import dev.troupe.net.Failures;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * What a connection still has to do before it reads its next message. A step never blocks its
 * thread, which other connections share; one that throws drops all that were to follow it.
 */
final class Steps {
  private final Deque<Runnable> due = new ArrayDeque<>();
  private final ScheduledExecutorService thread;
  private final Runnable resume;
  private boolean waiting;

  Steps(ScheduledExecutorService thread, Runnable resume) {
    this.thread = thread;
    this.resume = resume;
  }

  /** These come next, in their order, before all that were due. */
  void next(Runnable... steps) {
    for (int i = steps.length - 1; i >= 0; i--) {
      due.addFirst(steps[i]);
    }
  }

  /** Nothing runs until the call has ended. Its answer, or its failure, is the next step. */
  <T> void await(CompletionStage<T> call, Consumer<T> then) {
    waiting = true;
    var unused =
        call.whenCompleteAsync(
            (value, failure) -> {
              waiting = false;
              next(failure == null ? () -> then.accept(value) : () -> rethrow(failure));
              resume.run();
            },
            thread);
  }

  /** Runs the action if the call has not ended in time. */
  void unlessDone(CompletionStage<?> call, long millis, Runnable action) {
    Future<?> timer = thread.schedule(action, millis, TimeUnit.MILLISECONDS);
    var unused = call.whenComplete((value, failure) -> timer.cancel(false));
  }

  private static void rethrow(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    throw cause instanceof RuntimeException unchecked ? unchecked : new CompletionException(cause);
  }

  boolean isWaiting() {
    return waiting;
  }

  /** False if none was due. */
  boolean runOne() {
    Runnable step = due.poll();
    if (step != null) {
      step.run();
    }
    return step != null;
  }

  void clear() {
    due.clear();
  }
}
