package dev.troupe.app.timers;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.SchedulerException;
import scala.concurrent.ExecutionContext;

/** Runs a task again and again, one run at a time, until it throws or is cancelled. */
final class RepeatingTimer implements Cancellable {

  private final TimerQueue queue;
  private final Runnable task;
  private final ExecutionContext executor;
  private final LongSupplier nextDue;
  private final AtomicBoolean cancelled = new AtomicBoolean();

  /** Only frees the queue early: a run that races with a cancellation sees the flag. */
  private volatile Cancellable waiting;

  RepeatingTimer(TimerQueue queue, Runnable task, ExecutionContext executor, LongSupplier nextDue) {
    this.queue = queue;
    this.task = task;
    this.executor = executor;
    this.nextDue = nextDue;
  }

  RepeatingTimer runAt(long due) {
    waiting = queue.add(due, this::run, executor);
    return this;
  }

  private void run() {
    try {
      if (!isCancelled()) {
        task.run();
        runAt(nextDue.getAsLong());
      }
    } catch (Exception e) {
      // With this exception Pekko ends the timer of an actor that has stopped.
      if (!(e instanceof SchedulerException) && !queue.isClosed()) {
        throw e;
      }
    }
  }

  @Override
  public boolean cancel() {
    boolean first = !cancelled.getAndSet(true);
    waiting.cancel();
    return first;
  }

  @Override
  public boolean isCancelled() {
    return cancelled.get();
  }
}
