package dev.troupe.tx.client;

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
import java.util.function.Supplier;

/**
 * The stages of one attempt's calls, and all that its body derives from them. They belong to the
 * transaction even if the body does not return them, as with {@code thenAccept} in the place of
 * {@code thenCompose}. So each stage that is open at the body's end is waited for. If it has a
 * {@linkplain BodyStage foreign dependent}, no wait is long enough, and the attempt aborts.
 */
public final class BodyStages {

  /** In the order of their making, so a stage comes after the one whose function has made it. */
  private final Queue<CompletableFuture<?>> open = new ArrayDeque<>();

  private final List<BodyStage<?>> failed = new ArrayList<>();
  private final Set<Throwable> caught = Collections.newSetFromMap(new IdentityHashMap<>());
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final Executor later;
  private final Deliveries deliveries;
  private volatile CompletionStage<?> result;
  private volatile boolean bodyHasEnded;
  private volatile boolean abandoned;
  private boolean cancelled;

  /** {@code later} runs a task after a moment. */
  public BodyStages(Executor later) {
    this.later = later;
    this.deliveries =
        new Deliveries(
            () -> result instanceof BodyStage<?> own ? own.awaitedCall() : Optional.empty());
  }

  /**
   * Gives the body's result once no stage is left, or the first failure that nobody has handled.
   *
   * @param calls fails as soon as any call does, which ends the wait
   */
  public <T> CompletionStage<T> play(
      Supplier<CompletionStage<T>> body, CompletionStage<Void> calls) {
    // Derived from the body's own stage, the wait would wait for itself.
    return deliveries.start(
        () ->
            CompletableFuture.completedFuture(body)
                .thenCompose(this::resultOf)
                .thenCompose(value -> afterBody().applyToEither(calls, none -> value)));
  }

  private <T> CompletionStage<T> resultOf(Supplier<CompletionStage<T>> body) {
    CompletionStage<T> stage = BodyStage.joinedTo(this, body.get());
    result = stage;
    return stage;
  }

  Deliveries deliveries() {
    return deliveries;
  }

  boolean hasEnded() {
    return bodyHasEnded;
  }

  public boolean holdsAnswers() {
    return deliveries.holdsAnswers();
  }

  /** Frees a thread that waits for an answer behind a foreign future. */
  public void abandon() {
    abandoned = true;
    later.execute(deliveries::onBlocking);
  }

  /** The stage that the body gets for a call. */
  public <T> CompletionStage<T> of(CompletionStage<T> answer) {
    Deliveries.Call call = new Deliveries.Call();
    BodyStage<T> stage = new BodyStage<>(this, call);
    // It outlasts all functions that the answer sets off.
    CompletableFuture<Void> delivered = new CompletableFuture<>();
    call.add(stage);
    add(delivered);
    add(stage);
    answer.whenComplete(
        (value, failure) ->
            deliveries.onAnswer(
                call,
                () -> {
                  if (call.markDelivered() && bodyHasEnded) {
                    abortForForeignDependent();
                  }
                  if (failure == null) {
                    stage.complete(value);
                  } else {
                    stage.completeExceptionally(failure);
                  }
                  delivered.complete(null);
                }));
    return stage;
  }

  private CompletableFuture<Void> afterBody() {
    bodyHasEnded = true;
    if (hasForeignDependent()) {
      abortForForeignDependent();
    } else {
      await();
    }
    return end;
  }

  private synchronized boolean hasForeignDependent() {
    return open.stream()
        .anyMatch(it -> it instanceof BodyStage<?> own && own.noteForeignDependent());
  }

  private void abortForForeignDependent() {
    end.completeExceptionally(
        new IllegalStateException(
            "the body has ended while one of its calls was under way, and another future, such as"
                + " an allOf or a subscriber, follows that call: return a stage that waits for it"));
  }

  private void await() {
    for (var next = firstOpen(); next.isPresent(); next = firstOpen()) {
      CompletableFuture<?> done = next.get() instanceof BodyStage<?> own ? own.watch() : next.get();
      if (!done.isDone()) {
        var unused = done.whenComplete((none, failure) -> await());
        if (next.get() instanceof BodyStage<?> stage) {
          poll(stage, done);
        }
        return;
      }
    }
    unseenFailure().ifPresentOrElse(end::completeExceptionally, () -> end.complete(null));
  }

  /** The JDK tells no dependent when it completes a new stage whose source was complete. */
  private void poll(BodyStage<?> stage, CompletableFuture<?> done) {
    later.execute(
        () -> {
          if (stage.isDone()) {
            done.complete(null);
          } else if (!abandoned) {
            poll(stage, done);
          }
        });
  }

  synchronized void add(CompletableFuture<?> stage) {
    var unused = firstOpen(); // so that a long body keeps no old results
    open.add(stage);
  }

  private synchronized Optional<CompletableFuture<?>> firstOpen() {
    while (!open.isEmpty() && open.peek().isDone()) {
      if (open.remove() instanceof BodyStage<?> stage) {
        noteEnd(stage);
      }
    }
    return Optional.ofNullable(open.peek());
  }

  private void noteEnd(BodyStage<?> stage) {
    Optional<Throwable> own = stage.failure();
    if (own.isPresent()) {
      failed.add(stage);
    }
    Optional<BodyStage<?>> source = stage.detach();
    cancelled |= stage.isCancelled();
    Optional<Throwable> ofSource = source.flatMap(BodyStage::failure);
    if (!ofSource.equals(own)) {
      ofSource.ifPresent(caught::add);
    }
  }

  private synchronized Optional<Throwable> unseenFailure() {
    if (cancelled) {
      return Optional.of(
          new IllegalStateException("a stage of the transaction was cancelled before its end"));
    }
    failed.stream()
        .filter(BodyStage::wasHandedOut)
        .forEach(stage -> stage.failure().ifPresent(caught::add));
    return failed.stream()
        .filter(stage -> !stage.isFollowed())
        .flatMap(stage -> stage.failure().stream())
        .filter(failure -> !caught.contains(failure))
        .findFirst();
  }
}
