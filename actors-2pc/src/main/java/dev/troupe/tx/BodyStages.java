package dev.troupe.tx;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The stages of one attempt's calls, and all that its body derives from them. They belong to the
 * transaction even if the body does not return them, as with {@code thenAccept} in the place of
 * {@code thenCompose}.
 */
final class BodyStages {

  private final class Stage<T> extends CompletableFuture<T> {
    /** What it was derived from. After its end, only if it has failed with that one's failure. */
    private volatile Stage<?> source;

    /** Another stage gets its failure. */
    private volatile boolean followed;

    /** A future that is not seen here may get its failure, and handle it. */
    private volatile boolean handedOut;

    /** It was open at the body's end, so the body's result has not depended on it. */
    private boolean leftBehind;

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      followed = true;
      Stage<U> next = new Stage<>();
      next.source = this;
      add(next);
      return next;
    }

    /** The JDK calls this on a stage that is composed or combined with another. */
    @Override
    public CompletableFuture<T> toCompletableFuture() {
      handedOut = true;
      return this;
    }

    /** Whether the body may have handled its failure, or the same of its source, out of sight. */
    boolean mayBeHandled() {
      Stage<?> stage = this;
      while (stage != null && (!stage.handedOut || stage.leftBehind)) {
        stage = stage.source;
      }
      return stage != null;
    }
  }

  /** In the order of their making, so a stage comes after the one whose function has made it. */
  private final Queue<CompletableFuture<?>> open = new ArrayDeque<>();

  private final List<Stage<?>> failed = new ArrayList<>();
  private final Set<Throwable> caught = Collections.newSetFromMap(new IdentityHashMap<>());

  private final Executor later;
  private boolean bodyHasEnded;
  private boolean cancelled;

  /** {@code later} runs a task after a moment, unless the attempt has ended. */
  BodyStages(Executor later) {
    this.later = later;
  }

  /** The stage that the body gets for a call. */
  <T> CompletionStage<T> of(CompletionStage<T> call) {
    Stage<T> stage = new Stage<>();
    // It outlasts the functions behind an allOf, whose stages are not seen here.
    CompletableFuture<Void> delivered = new CompletableFuture<>();
    add(delivered);
    add(stage);
    call.whenComplete(
        (value, failure) -> {
          if (failure == null) {
            stage.complete(value);
          } else {
            stage.completeExceptionally(failure);
          }
          delivered.complete(null);
        });
    return stage;
  }

  /** Completes once no stage is left; fails with the first failure that nobody has looked at. */
  CompletableFuture<Void> ended() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    noteEndOfBody();
    await(end);
    return end;
  }

  private synchronized void noteEndOfBody() {
    bodyHasEnded = true;
    for (CompletableFuture<?> next : open) {
      if (next instanceof Stage<?> stage) {
        stage.leftBehind = !stage.isDone();
      }
    }
  }

  private void await(CompletableFuture<Void> end) {
    for (var next = firstOpen(); next.isPresent(); next = firstOpen()) {
      CompletableFuture<Void> done = watched(next.get());
      if (!done.isDone()) {
        var unused = done.whenComplete((none, failure) -> await(end));
        if (next.get() instanceof Stage<?> stage) {
          poll(stage, done);
        }
        return;
      }
    }
    unseenFailure().ifPresentOrElse(end::completeExceptionally, () -> end.complete(null));
  }

  /** The JDK tells no dependent when it completes a new stage whose source was complete. */
  private void poll(Stage<?> stage, CompletableFuture<Void> done) {
    later.execute(
        () -> {
          if (stage.isDone()) {
            done.complete(null);
          } else {
            poll(stage, done);
          }
        });
  }

  private synchronized void add(CompletableFuture<?> stage) {
    if (stage instanceof Stage<?> own) {
      own.leftBehind = bodyHasEnded;
    }
    var unused = firstOpen(); // so that a long body keeps no old results
    open.add(stage);
  }

  private synchronized Optional<CompletableFuture<?>> firstOpen() {
    while (!open.isEmpty() && open.peek().isDone()) {
      if (open.remove() instanceof Stage<?> stage) {
        noteEnd(stage);
      }
    }
    return Optional.ofNullable(open.peek());
  }

  private void noteEnd(Stage<?> stage) {
    Optional<Throwable> own = failureOf(stage);
    if (own.isPresent()) {
      failed.add(stage);
    }
    if (stage.source != null) {
      cancelled |= stage.isCancelled();
      Optional<Throwable> ofSource = failureOf(stage.source);
      if (ofSource.isEmpty() || !ofSource.equals(own)) {
        ofSource.ifPresent(caught::add);
        stage.source = null;
      }
    }
  }

  private synchronized Optional<Throwable> unseenFailure() {
    if (cancelled) {
      return Optional.of(
          new IllegalStateException("a stage of the transaction was cancelled before its end"));
    }
    return failed.stream()
        .filter(stage -> !stage.followed && !stage.mayBeHandled())
        .flatMap(stage -> failureOf(stage).stream())
        .filter(failure -> !caught.contains(failure))
        .findFirst();
  }

  private static Optional<Throwable> failureOf(CompletableFuture<?> stage) {
    return stage.isCompletedExceptionally()
        ? Optional.of(watched(stage).handle((none, failure) -> TxException.unwrap(failure)).join())
        : Optional.empty();
  }

  /** Follows a stage without counting as one that was derived from it. */
  private static CompletableFuture<Void> watched(CompletableFuture<?> stage) {
    return CompletableFuture.allOf(stage);
  }
}
