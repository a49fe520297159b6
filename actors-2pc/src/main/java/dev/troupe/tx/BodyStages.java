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

/**
 * The stages of one attempt's calls, and all that its body derives from them. They belong to the
 * transaction even if the body does not return them, as with {@code thenAccept} in the place of
 * {@code thenCompose}.
 */
final class BodyStages {

  private final class Stage<T> extends CompletableFuture<T> {
    private volatile Stage<?> source;

    /** Another stage gets its failure. */
    private volatile boolean followed;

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
      followed = true;
      return this;
    }
  }

  /** In the order of their making, so a stage comes after the one whose function has made it. */
  private final Queue<CompletableFuture<?>> open = new ArrayDeque<>();

  private final List<Stage<?>> failed = new ArrayList<>();
  private final Set<Throwable> caught = Collections.newSetFromMap(new IdentityHashMap<>());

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
    await(end);
    return end;
  }

  private void await(CompletableFuture<Void> end) {
    for (var next = firstOpen(); next.isPresent(); next = firstOpen()) {
      CompletableFuture<Void> done = watched(next.get());
      if (!done.isDone()) {
        var unused = done.whenComplete((none, failure) -> await(end));
        return;
      }
    }
    unseenFailure().ifPresentOrElse(end::completeExceptionally, () -> end.complete(null));
  }

  private synchronized void add(CompletableFuture<?> stage) {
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
      failureOf(stage.source).filter(it -> !own.equals(Optional.of(it))).ifPresent(caught::add);
      stage.source = null;
    }
  }

  private synchronized Optional<Throwable> unseenFailure() {
    return failed.stream()
        .filter(stage -> !stage.followed)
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
