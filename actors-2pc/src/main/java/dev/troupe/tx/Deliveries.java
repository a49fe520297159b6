package dev.troupe.tx;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Gives a body the answers to its calls, in an order that exposes a dropped stage however fast the
 * sites are. No answer overtakes the function that has made its call. An answer with a foreign
 * dependent also waits while the body's result waits for another call.
 */
final class Deliveries {
  /** An asynchronous function may be slow, or wait for a thread, and holds answers only so long. */
  private static final int MOST_MOMENTS = 5;

  /** A call of the body, with the stages that wait for its answer. */
  static final class Call {
    private final List<BodyStage<?>> stages = new ArrayList<>();
    private volatile boolean delivered;
    private Runnable delivery; // null until the answer has come

    synchronized void add(BodyStage<?> stage) {
      if (!delivered) {
        stages.add(stage);
      }
    }

    boolean isDelivered() {
      return delivered;
    }

    synchronized boolean noteForeignDependents() {
      boolean any = false;
      for (BodyStage<?> stage : stages) {
        any |= stage.noteForeignDependent();
      }
      return any;
    }

    /** Returns whether the answer goes to a foreign dependent. */
    synchronized boolean markDelivered() {
      delivered = true;
      boolean foreign = noteForeignDependents();
      stages.clear();
      return foreign;
    }
  }

  private final Executor later;
  private final Supplier<Optional<Call>> awaitedByResult;
  private final Queue<Call> answered = new ArrayDeque<>();
  private final Queue<Call> heldBack = new ArrayDeque<>();
  private Thread running; // null while no function of the body runs here
  private int asyncFunctions; // that were handed to their executors, and have not ended
  private int momentsWaited;
  private boolean watching;
  private boolean bodyBlocks;

  Deliveries(Executor later, Supplier<Optional<Call>> awaitedByResult) {
    this.later = later;
    this.awaitedByResult = awaitedByResult;
  }

  /** Runs the body's first function, and then delivers the answers that have come meanwhile. */
  <T> T start(Supplier<T> body) {
    synchronized (this) {
      running = Thread.currentThread();
    }
    T result = body.get();
    deliverAll();
    return result;
  }

  void onAnswer(Call call, Runnable delivery) {
    synchronized (this) {
      call.delivery = delivery;
      answered.add(call);
    }
    resume();
  }

  /** Returns an executor whose tasks count as functions of the body. */
  Executor tracking(Executor executor) {
    Objects.requireNonNull(executor);
    return task -> {
      countAsync(1);
      try {
        executor.execute(
            () -> {
              task.run(); // its failure goes to its stage
              endAsync();
            });
      } catch (RejectedExecutionException e) {
        endAsync();
        throw e;
      }
    };
  }

  private synchronized void countAsync(int more) {
    asyncFunctions += more;
    momentsWaited = 0;
  }

  private void endAsync() {
    countAsync(-1);
    resume();
  }

  /** From now on each answer is delivered as it comes. */
  void onBlocking() {
    synchronized (this) {
      bodyBlocks = true;
    }
    resume();
  }

  private void resume() {
    synchronized (this) {
      if (running != null && !bodyBlocks) {
        watchForBlocking();
        return;
      }
      running = Thread.currentThread();
    }
    deliverAll();
  }

  private void deliverAll() {
    for (Optional<Call> call = next(); call.isPresent(); call = next()) {
      call.get().delivery.run();
    }
  }

  private synchronized Optional<Call> next() {
    if (asyncFunctions > 0 && !bodyBlocks) {
      running = null;
      watchForBlocking();
      return Optional.empty();
    }
    while (!answered.isEmpty() && answered.peek().noteForeignDependents()) {
      heldBack.add(answered.remove());
    }
    Optional<Call> next = Optional.ofNullable(answered.poll()).or(this::release);
    if (next.isEmpty()) {
      running = null;
    } else {
      watchForBlocking();
    }
    return next;
  }

  private Optional<Call> release() {
    Optional<Call> awaited =
        heldBack.isEmpty() || bodyBlocks ? Optional.empty() : awaitedByResult.get();
    return awaited.isEmpty()
        ? Optional.ofNullable(heldBack.poll())
        : awaited.filter(heldBack::remove);
  }

  private boolean hasAnswers() {
    return !answered.isEmpty() || !heldBack.isEmpty();
  }

  /** A body must not block, but one that waits for its own call would wait here for ever. */
  private void watchForBlocking() {
    if (!watching && hasAnswers()) {
      watching = true;
      later.execute(
          () -> {
            if (findsBodyBlocked()) {
              deliverAll();
            }
          });
    }
  }

  private synchronized boolean findsBodyBlocked() {
    watching = false;
    if (running != null && hasAnswers()) {
      bodyBlocks |= running.getState() != Thread.State.RUNNABLE;
      watchForBlocking();
    } else if (asyncFunctions > 0 && hasAnswers()) {
      bodyBlocks |= ++momentsWaited >= MOST_MOMENTS;
      watchForBlocking();
    }
    return bodyBlocks;
  }
}
