package dev.troupe.tx.client;

import dev.troupe.net.Failures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The stage of a body's call, or one that is derived from it. It counts the dependents that are
 * such stages too. Any further one, such as an {@code allOf}, is foreign: nobody can tell when the
 * work behind it ends, or whether it fails.
 */
final class BodyStage<T> extends CompletableFuture<T> {
  /** These libraries adapt a stage with a callback, which looks like any derived stage. */
  private static final Pattern ADAPTERS =
      Pattern.compile(
          "(reactor|rx|io\\.(reactivex|smallrye|vertx|vavr)|scala|kotlinx|org\\.apache\\.pekko)\\.");

  private final BodyStages body;
  private final Deliveries.Call call;
  private final AtomicInteger ownDependents = new AtomicInteger();
  private volatile BodyStage<?> source; // null for a call's stage, and once it has been judged
  private volatile BodyStage<?> second; // with which its source is composed or combined, if any
  private volatile boolean followed;
  private volatile boolean joined;
  private volatile boolean adapted;
  private volatile boolean handedOut;

  BodyStage(BodyStages body, Deliveries.Call call) {
    this.body = body;
    this.call = call;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    followed = true;
    ownDependents.incrementAndGet();
    BodyStage<U> next = new BodyStage<>(body, call);
    next.source = this;
    call.add(next);
    body.add(next);
    return next;
  }

  /** Announces that the body's result, or another of its stages, is about to depend on this one. */
  static <S extends CompletionStage<?>> S joinedTo(BodyStages body, S stage) {
    if (stage instanceof BodyStage<?> own && own.body.equals(body)) {
      own.followed = true;
      own.joined = true;
      own.ownDependents.incrementAndGet();
    }
    return stage;
  }

  /** Completes with this stage, and counts neither as derived nor as foreign. */
  CompletableFuture<Void> watch() {
    ownDependents.incrementAndGet();
    return allOf(this);
  }

  /** Whether a foreign dependent waits for it. From then on it counts as handed out. */
  boolean noteForeignDependent() {
    boolean foreign = (adapted || getNumberOfDependents() > ownDependents.get()) && !isDone();
    if (foreign) {
      handedOut = true;
    }
    return foreign;
  }

  /** After the call's answer, a foreign dependent may run at once and never be counted. */
  @Override
  public CompletableFuture<T> toCompletableFuture() {
    if (!joined && call.isDelivered() && !body.hasEnded()) {
      handedOut = true;
    }
    return this;
  }

  /** Whether its failure may have been handled out of sight. */
  boolean wasHandedOut() {
    return handedOut;
  }

  /** Whether another stage of the body gets its failure. */
  boolean isFollowed() {
    return followed;
  }

  Optional<Throwable> failure() {
    return isCompletedExceptionally()
        ? Optional.of(watch().handle((none, failure) -> Failures.cause(failure)).join())
        : Optional.empty();
  }

  /** Returns the stage that it was derived from, and lets go of the earlier results. */
  Optional<BodyStage<?>> detach() {
    Optional<BodyStage<?>> former = Optional.ofNullable(source);
    source = null;
    second = null;
    return former;
  }

  /** Empty if it waits for nothing, or for something other than a call's answer. */
  Optional<Deliveries.Call> awaitedCall() {
    BodyStage<?> stage = this;
    while (stage != null && !stage.isDone()) {
      if (!stage.call.isDelivered()) {
        return Optional.of(stage.call);
      }
      BodyStage<?> before = stage.source;
      stage = before != null && !before.isDone() ? before : stage.second;
    }
    return Optional.empty();
  }

  @Override
  public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> callback) {
    return super.handle(noteAdapter(callback));
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> callback) {
    return super.whenComplete(noteAdapter(callback));
  }

  private <C> C noteAdapter(C callback) {
    if (ADAPTERS.matcher(callback.getClass().getName()).lookingAt()) {
      adapted = true;
    }
    return callback;
  }

  @Override
  public <U> CompletableFuture<U> thenCompose(
      Function<? super T, ? extends CompletionStage<U>> next) {
    Composition<T, U> step = new Composition<>(body, next);
    return step.completes(super.thenCompose(step));
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> next) {
    return thenComposeAsync(next, super.defaultExecutor());
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> next, Executor executor) {
    Composition<T, U> step = new Composition<>(body, next);
    return step.completes(super.thenComposeAsync(step, tracking(executor)));
  }

  @Override
  public CompletableFuture<T> exceptionallyCompose(
      Function<Throwable, ? extends CompletionStage<T>> next) {
    Composition<Throwable, T> step = new Composition<>(body, next);
    return step.completes(super.exceptionallyCompose(step));
  }

  @Override
  public <U, V> CompletableFuture<V> thenCombine(
      CompletionStage<? extends U> other, BiFunction<? super T, ? super U, ? extends V> both) {
    return link(super.thenCombine(joinedTo(body, other), both), other);
  }

  @Override
  public <U> CompletableFuture<Void> thenAcceptBoth(
      CompletionStage<? extends U> other, BiConsumer<? super T, ? super U> both) {
    return link(super.thenAcceptBoth(joinedTo(body, other), both), other);
  }

  @Override
  public CompletableFuture<Void> runAfterBoth(CompletionStage<?> other, Runnable action) {
    return link(super.runAfterBoth(joinedTo(body, other), action), other);
  }

  @Override
  public Executor defaultExecutor() {
    return tracking(super.defaultExecutor());
  }

  @Override
  public <U> CompletableFuture<U> thenApplyAsync(
      Function<? super T, ? extends U> next, Executor executor) {
    return super.thenApplyAsync(next, tracking(executor));
  }

  @Override
  public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> next, Executor executor) {
    return super.thenAcceptAsync(next, tracking(executor));
  }

  @Override
  public CompletableFuture<Void> thenRunAsync(Runnable next, Executor executor) {
    return super.thenRunAsync(next, tracking(executor));
  }

  private Executor tracking(Executor executor) {
    return body.deliveries().tracking(executor);
  }

  @Override
  public T join() {
    beforeWaiting();
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    beforeWaiting();
    return super.get();
  }

  @Override
  public T get(long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    beforeWaiting();
    return super.get(time, unit);
  }

  private void beforeWaiting() {
    handedOut = true; // the caller gets its failure
    if (!isDone()) {
      body.deliveries().onBlocking();
    }
  }

  private static <U> CompletableFuture<U> link(
      CompletableFuture<U> stage, CompletionStage<?> second) {
    if (stage instanceof BodyStage<U> own
        && second instanceof BodyStage<?> awaited
        && awaited.body.equals(own.body)) {
      own.second = awaited;
    }
    return stage;
  }

  /** The function of a {@code thenCompose}. It may run before or after its stage is known. */
  private static final class Composition<A, U> implements Function<A, CompletionStage<U>> {
    private final BodyStages body;
    private final Function<? super A, ? extends CompletionStage<U>> function;
    private volatile CompletionStage<U> inner;
    private volatile CompletableFuture<U> outer;

    Composition(BodyStages body, Function<? super A, ? extends CompletionStage<U>> function) {
      this.body = body;
      this.function = function;
    }

    @Override
    public CompletionStage<U> apply(A value) {
      inner = joinedTo(body, function.apply(value));
      var unused = link(outer, inner);
      return inner;
    }

    CompletableFuture<U> completes(CompletableFuture<U> stage) {
      outer = stage;
      return link(stage, inner);
    }
  }
}
