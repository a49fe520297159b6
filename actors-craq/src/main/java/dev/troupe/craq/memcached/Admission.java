package dev.troupe.craq.memcached;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reserves space in the {@link ValueBudget} for a connection's next value. Until there is space the
 * value stays in the socket, which slows the client down.
 */
final class Admission {
  /** One such value for each connection fits beside the budget. */
  private static final int SMALL_BYTES = 4096;

  private final ValueBudget budget;
  private final long timeoutNanos;
  private final ScheduledExecutorService loop;
  private final Runnable granted;
  private final Runnable stalled;
  private boolean waiting;
  private int reserved;

  /** Null unless space is reserved for a value that has not arrived. */
  private Future<?> watch;

  /**
   * Both callbacks run on the loop.
   *
   * @param stalled told if a value takes longer than the timeout to arrive, while others wait
   */
  Admission(
      ValueBudget budget,
      Duration timeout,
      ScheduledExecutorService loop,
      Runnable granted,
      Runnable stalled) {
    this.budget = budget;
    this.timeoutNanos = timeout.toNanos();
    this.loop = loop;
    this.granted = granted;
    this.stalled = stalled;
  }

  /** Whether a value of this length may be read now. */
  boolean admits(int bytes) {
    if (bytes > SMALL_BYTES && reserved == 0 && !waiting) {
      waiting = !budget.take(bytes, () -> loop.execute(() -> onGranted(bytes)));
      reserved = waiting ? 0 : bytes;
    }
    return !waiting;
  }

  private void onGranted(int bytes) {
    waiting = false;
    reserved = bytes;
    granted.run();
  }

  boolean isWaiting() {
    return waiting;
  }

  /** Says whether the connection waits for its client. */
  void awaitingClient(boolean awaits) {
    if (awaits && reserved > 0 && watch == null) {
      watch =
          loop.scheduleWithFixedDelay(
              this::onSlow, timeoutNanos, timeoutNanos, TimeUnit.NANOSECONDS);
    } else if (!awaits && watch != null) {
      watch.cancel(false);
      watch = null;
    }
  }

  private void onSlow() {
    if (budget.isContended()) {
      stalled.run();
    }
  }

  /** Gives the reserved space back when the stage ends. */
  void releaseAfter(CompletionStage<?> write) {
    int bytes = reserved;
    if (bytes > 0) {
      reserved = 0;
      awaitingClient(false);
      var unused = write.whenComplete((answer, failure) -> budget.giveBack(bytes));
    }
  }
}
