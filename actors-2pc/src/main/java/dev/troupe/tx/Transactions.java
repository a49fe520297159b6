package dev.troupe.tx;

import dev.troupe.net.Failures;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.client.Attempt;
import dev.troupe.tx.client.BodyThreads;
import dev.troupe.tx.client.IdempotencyKey;
import dev.troupe.tx.client.SiteCalls;
import dev.troupe.tx.client.TxClient;
import dev.troupe.tx.entity.EntityKey;
import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.protocol.TxMessage.Dismiss;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.GetTimestamp;
import dev.troupe.tx.protocol.TxMessage.Granted;
import dev.troupe.tx.protocol.TxMessage.Keyed;
import dev.troupe.tx.protocol.TxMessage.ListUnfinished;
import dev.troupe.tx.protocol.TxMessage.Listed;
import dev.troupe.tx.protocol.TxMessage.ReadAt;
import dev.troupe.tx.protocol.TxMessage.Resolve;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import dev.troupe.tx.site.Indexes;
import dev.troupe.tx.site.RowPages;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.serialization.SerializationExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs strictly serializable transactions over participants and resources. Any thread may call. */
public final class Transactions {
  private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);
  private static final long FIRST_BACKOFF_NANOS = 4_000_000;

  private static final Duration MOMENT = Duration.ofMillis(10);

  private final ActorSystem<?> system;
  private final TxSetup setup;
  private final SiteCalls calls;
  private final BodyThreads threads;
  private final Semaphore space;
  private final Map<Long, CompletableFuture<?>> open = new ConcurrentHashMap<>();
  private final Indexes indexes;

  /** Keeps the keys of applications apart that share a coordinator. */
  private final String application;

  private volatile boolean stopping;

  private Transactions(
      ActorSystem<?> system, TxSetup setup, BodyThreads threads, String application) {
    this.application = application;
    this.indexes = new Indexes(system, setup.settings());
    String name = "client-" + Long.toHexString(setup.random().nextLong());
    this.system = system;
    this.setup = setup;
    this.threads = threads;
    this.calls =
        new SiteCalls(
            setup,
            system.systemActorOf(TxClient.create(setup, name), Site.actor(name), Props.empty()),
            system.executionContext());
    this.space = new Semaphore(setup.settings().maxTransactions());
  }

  /** One serves a whole process, for as long as its ActorSystem lives. */
  public static Transactions connect(ActorSystem<?> system, TxSetup setup) {
    return connect(
        system, setup, BodyThreads.of(system, setup.settings().maxTransactions()), system.name());
  }

  static Transactions connect(
      ActorSystem<?> system, TxSetup setup, BodyThreads threads, String application) {
    Transactions client = new Transactions(system, setup, threads, application);
    system.classicSystem().registerOnTermination(client::failAll);
    return client;
  }

  TxSetup setup() {
    return setup;
  }

  Indexes indexes() {
    return indexes;
  }

  /** Takes no further transactions; the stage completes when those under way have ended. */
  @InternalApi
  public CompletableFuture<?> stop() {
    stopping = true;
    return CompletableFuture.allOf(open.values().toArray(CompletableFuture<?>[]::new))
        .exceptionally(failure -> null);
  }

  boolean isStopping() {
    return stopping;
  }

  private void failAll() {
    stopping = true;
    open.values()
        .forEach(
            one ->
                one.completeExceptionally(
                    new TxException(Reason.UNKNOWN_OUTCOME, "the ActorSystem has ended")));
  }

  /**
   * Runs a body of plain blocking code once for each attempt, and commits when it returns. After a
   * conflict it backs off and tries again, within {@code troupe.tx.time-limit}. The body has a
   * thread of its own, a virtual one from Java 21 on, so this method does not block.
   *
   * @return the body's result, when the databases and resources have committed or {@code
   *     troupe.tx.commit-timeout} is over; or what the body has thrown, or a {@link TxException}
   */
  public <T> CompletionStage<T> runBlocking(BlockingTransaction.Body<T> body) {
    return retried(attempts(blocking(body)), TxResult::value);
  }

  /**
   * Is {@link #runBlocking} for a body that must not block. It commits when the body's stage, its
   * calls and all stages derived from those have completed. A failure among them that nobody
   * handles aborts it, and so does an {@code allOf} or a subscriber that still waits for a call
   * when the body ends.
   */
  public <T> CompletionStage<T> run(Function<Transaction, CompletionStage<T>> body) {
    return retried(attempts(attempt -> attempt.play(body)), TxResult::value);
  }

  /**
   * Is {@link #runBlocking} with an idempotency key. Once a transaction has committed with the key,
   * a call with it changes nothing and gives that one's result, for {@code troupe.tx.keep-keys}. So
   * you may repeat the call after any failure, also after {@link Reason#UNKNOWN_OUTCOME}.
   *
   * @param key any text that is not empty, and that you use for no other request
   * @param body its result is null, or has a serializer in {@code
   *     pekko.actor.serialization-bindings}
   */
  public <T> CompletionStage<T> runBlocking(String key, BlockingTransaction.Body<T> body) {
    return once(key, blocking(body));
  }

  /**
   * Is {@link #run} with an idempotency key, as {@link #runBlocking(String,
   * BlockingTransaction.Body)} has it.
   */
  public <T> CompletionStage<T> run(String key, Function<Transaction, CompletionStage<T>> body) {
    return once(key, attempt -> attempt.play(body));
  }

  private <T> CompletionStage<T> once(String text, Function<Attempt, CompletionStage<T>> body) {
    if (text == null || text.isEmpty()) {
      throw new IllegalArgumentException("an idempotency key is neither null nor empty");
    }
    IdempotencyKey key =
        new IdempotencyKey(
            EntityKey.of(application + "/" + text),
            indexes.settings.keepKeys(),
            calls,
            SerializationExtension.get(system));
    BiFunction<TxId, Long, CompletionStage<TxResult<T>>> attempts = attempts(body, key::with);
    return retried(
        (id, deadline) ->
            key.once(deadline, () -> attempts.apply(id, deadline).thenApply(TxResult::value)),
        Function.identity());
  }

  /** Is {@link #runBlocking}, and also tells which databases and resources have yet to commit. */
  public <T> CompletionStage<TxResult<T>> commitBlocking(BlockingTransaction.Body<T> body) {
    return retried(attempts(blocking(body)), Function.identity());
  }

  /** Is {@link #run}, and also tells which databases and resources have yet to commit. */
  public <T> CompletionStage<TxResult<T>> commit(Function<Transaction, CompletionStage<T>> body) {
    return retried(attempts(attempt -> attempt.play(body)), Function.identity());
  }

  private <T> Function<Attempt, CompletionStage<T>> blocking(BlockingTransaction.Body<T> body) {
    Duration limit = setup.settings().timeLimit().plus(margin());
    return attempt -> BlockingTransaction.play(body, attempt, threads, limit);
  }

  private <T> BiFunction<TxId, Long, CompletionStage<TxResult<T>>> attempts(
      Function<Attempt, CompletionStage<T>> body) {
    return attempts(body, result -> null);
  }

  private <T> BiFunction<TxId, Long, CompletionStage<TxResult<T>>> attempts(
      Function<Attempt, CompletionStage<T>> body, Function<T, Keyed> keyed) {
    return (id, deadline) -> {
      Attempt attempt = new Attempt(calls, id, deadline, this::afterAMoment);
      return within(deadline, () -> body.apply(attempt), attempt::whyLate)
          .exceptionallyCompose(thrown -> attempt.fail(Failures.cause(thrown)))
          .thenCompose(
              value ->
                  attempt.commit(keyed.apply(value)).thenApply(left -> committed(id, value, left)))
          .whenComplete(
              (result, failure) -> Optional.ofNullable(failure).ifPresent(any -> attempt.cancel()));
    };
  }

  private static <T> TxResult<T> committed(TxId id, T value, List<String> pending) {
    if (!pending.isEmpty()) {
      LOG.warn("{} is committed, but {} have not confirmed that", id, pending);
    }
    return new TxResult<>(value, pending);
  }

  /**
   * Reads at a snapshot with all that was committed before. It takes no locks, and holds nobody up.
   */
  public <T> CompletionStage<T> read(Function<Reads, CompletionStage<T>> body) {
    return retried(
        (id, deadline) ->
            calls
                .ask(setup.coordinator(), deadline, Ticket.class, GetTimestamp::new)
                .thenCompose(
                    now ->
                        within(
                            deadline,
                            () -> body.apply(snapshot(now.number(), deadline)),
                            () -> "")),
        Function.identity());
  }

  /** What a site cannot end by itself; transactions that are just being decided, too. */
  public CompletionStage<List<Unfinished>> inDoubt(Site site) {
    return list(site).thenApply(Listed::all);
  }

  @InternalApi
  public CompletionStage<Listed> list(Site site) {
    return calls.ask(site, calls.wholeTime(), Listed.class, ListUnfinished::new);
  }

  /** Ends a transaction at one site by hand. It is atomic only if all its sites end it alike. */
  public CompletionStage<Void> resolve(Site site, TxId id, Resolution how) {
    return calls
        .ask(site, calls.wholeTime(), Done.class, caller -> new Resolve(caller, id, how))
        .thenRun(() -> {});
  }

  /** Ask the coordinator: a resource keeps an outcome only until the coordinator has it. */
  public CompletionStage<List<HeuristicOutcome>> heuristicOutcomes(Site site) {
    return list(site).thenApply(Listed::heuristics);
  }

  /** Drops a site's record of a transaction's heuristic outcomes. It changes no data. */
  public CompletionStage<Void> dismiss(Site site, TxId id) {
    return calls
        .ask(site, calls.wholeTime(), Done.class, caller -> new Dismiss(caller, id))
        .thenRun(() -> {});
  }

  private Reads snapshot(long timestamp, long deadline) {
    return new Reads() {
      @Override
      public CompletionStage<SortedMap<String, byte[]>> scan(Site table, String from, String to) {
        return page(table, new KeyRange(from, to), 0).thenApply(Page::items);
      }

      @Override
      public CompletionStage<Page<SortedMap<String, byte[]>>> scan(
          Site table, String from, String to, int limit) {
        return page(table, new KeyRange(from, to), RowPages.checked(limit));
      }

      private CompletionStage<Page<SortedMap<String, byte[]>>> page(
          Site table, KeyRange range, int limit) {
        return calls
            .ask(
                table,
                deadline,
                Granted.class,
                caller -> new ReadAt(caller, timestamp, range, limit))
            .thenApply(granted -> RowPages.of(granted, Collections.emptySortedMap(), limit));
      }
    };
  }

  private void afterAMoment(Runnable task) {
    system.scheduler().scheduleOnce(MOMENT, task, system.executionContext());
  }

  /** A request that is late tells which site is, so the body's own limit comes after that. */
  private Duration margin() {
    return setup.settings().longestPause().multipliedBy(2);
  }

  private <T> CompletionStage<T> within(
      long deadline, Supplier<CompletionStage<T>> body, Supplier<String> why) {
    CompletableFuture<T> result =
        CompletableFuture.completedFuture(body).thenComposeAsync(Supplier::get, calls.executor());
    Duration left =
        Duration.ofNanos(Math.max(0, deadline - setup.clock().monotonicNanos())).plus(margin());
    Cancellable limit =
        system
            .scheduler()
            .scheduleOnce(
                left,
                () ->
                    result.completeExceptionally(
                        new TxException(
                            Reason.TIMED_OUT,
                            "the transaction was open for longer than troupe.tx.time-limit"
                                + why.get())),
                system.executionContext());
    return result.whenComplete((value, failure) -> limit.cancel());
  }

  /** {@code result} applies inside, so that a failure reaches the caller without a wrapper. */
  private <A, T> CompletionStage<T> retried(
      BiFunction<TxId, Long, CompletionStage<A>> attempts, Function<A, T> result) {
    if (stopping) {
      return CompletableFuture.failedFuture(
          new TxException(Reason.UNAVAILABLE, "this node is stopping"));
    }
    if (!space.tryAcquire()) {
      return CompletableFuture.failedFuture(
          new TxException(Reason.BUSY, "this client is at the limit troupe.tx.max-transactions"));
    }
    TxId first = new TxId(setup.clock().wallMillis(), setup.random().nextLong(), 1);
    CompletableFuture<T> outcome = new CompletableFuture<>();
    open.put(first.random(), outcome);
    long deadline = calls.wholeTime();
    attempt(first, deadline, id -> attempts.apply(id, deadline).thenApply(result), outcome);
    return outcome;
  }

  private <T> void attempt(
      TxId id,
      long deadline,
      Function<TxId, CompletionStage<T>> attempts,
      CompletableFuture<T> outcome) {
    attempts
        .apply(id)
        .whenComplete(
            (result, failure) -> {
              Throwable cause = Failures.cause(failure);
              Duration pause =
                  cause instanceof TxException refusal && refusal.passes() ? backoff(id) : null;
              if (pause != null && !setup.isOver(deadline - pause.toNanos())) {
                system
                    .scheduler()
                    .scheduleOnce(
                        pause,
                        () -> attempt(id.nextAttempt(), deadline, attempts, outcome),
                        system.executionContext());
                return;
              }
              open.keySet().remove(id.random());
              space.release();
              if (cause == null) {
                outcome.complete(result);
              } else {
                outcome.completeExceptionally(cause);
              }
            });
  }

  private Duration backoff(TxId id) {
    long max =
        Math.min(
            FIRST_BACKOFF_NANOS << Math.min(id.attempt(), 20),
            setup.settings().maxBackoff().toNanos());
    return Duration.ofNanos(setup.random().nextLong(max) + 1);
  }
}
