package dev.troupe.tx.client;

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

  private final Supplier<Optional<Call>> awaitedByResult;
  private final Queue<Call> answered = new ArrayDeque<>();
  private final Queue<Call> heldBack = new ArrayDeque<>();
  private boolean running; // whether a function of the body runs here
  private int asyncFunctions; // that were handed to their executors, and have not ended
  private boolean bodyBlocks;

  Deliveries(Supplier<Optional<Call>> awaitedByResult) {
    this.awaitedByResult = awaitedByResult;
  }

  /** Runs the body's first function, and then delivers the answers that have come meanwhile. */
  <T> T start(Supplier<T> body) {
    synchronized (this) {
      running = true;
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
      if (running && !bodyBlocks) {
        return;
      }
      running = true;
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
      running = false;
      return Optional.empty();
    }
    while (!answered.isEmpty() && answered.peek().noteForeignDependents()) {
      heldBack.add(answered.remove());
    }
    Optional<Call> next = Optional.ofNullable(answered.poll()).or(this::release);
    running = next.isPresent();
    return next;
  }

  private Optional<Call> release() {
    Optional<Call> awaited =
        heldBack.isEmpty() || bodyBlocks ? Optional.empty() : awaitedByResult.get();
    return awaited.isEmpty()
        ? Optional.ofNullable(heldBack.poll())
        : awaited.filter(heldBack::remove);
  }

  /** Whether an answer waits for a function of the body to return. */
  synchronized boolean holdsAnswers() {
    return (running || asyncFunctions > 0) && !(answered.isEmpty() && heldBack.isEmpty());
  }
}
