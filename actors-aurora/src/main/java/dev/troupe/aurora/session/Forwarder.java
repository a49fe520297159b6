package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlCursor;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.engine.Flag;
import dev.troupe.aurora.engine.Query;
import dev.troupe.aurora.session.Call.Op;
import dev.troupe.aurora.session.Context.Phase;
import dev.troupe.aurora.session.Outcome.Done;
import dev.troupe.aurora.session.Router.Route;
import dev.troupe.aurora.session.Router.Target;
import dev.troupe.net.ResendBackoff;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Carries one session's calls, one at a time, to the node that can serve them. It tries again only
 * what cannot have committed.
 */
final class Forwarder {
  private final Router router;
  private final boolean readsAtReplica;
  private final AtomicReference<Route> held = new AtomicReference<>();
  private final Pragmas pragmas = new Pragmas();
  private final Set<ClientCursor> cursors = ConcurrentHashMap.newKeySet();
  private volatile Context context = Context.INITIAL;
  private final AtomicLong call = new AtomicLong();
  private volatile long cancelledCall = -1;
  private volatile Delivery current;

  /** As {@link Call#user}. */
  volatile String user;

  Forwarder(Router router, boolean readsAtReplica) {
    this.router = router;
    this.readsAtReplica = readsAtReplica;
  }

  SqlSettings settings() {
    return router.database.settings;
  }

  Context context() {
    return context;
  }

  void become(Context next) {
    boolean ends = next.phase() == Phase.NONE && context.phase() != Phase.NONE;
    context = ends ? pragmas.afterTransaction(next) : next;
  }

  void set(Flag flag, boolean on) {
    context = pragmas.set(context, flag, on);
  }

  void checkNotFailed() {
    if (context.phase() == Phase.FAILED) {
      throw ClientSession.lost("statements fail until ROLLBACK");
    }
  }

  CompletionStage<Done> send(Op op, Query query, boolean mayCommit) {
    return deliver(new Delivery(op, query, mayCommit));
  }

  CompletionStage<SqlCursor> stream(Query query) {
    Delivery delivery = new Delivery(Op.READ, query, false);
    delivery.streams = true;
    return deliver(delivery)
        .thenCompose(
            done ->
                done.spool() == 0
                    ? CompletableFuture.completedFuture(SqlCursor.of(done.results().get(0)))
                    : openCursor(delivery.answeredBy, done));
  }

  private CompletionStage<SqlCursor> openCursor(Target target, Done done) {
    Route route = router.open(target).orElseThrow(() -> ClientCursor.lost("its node is away"));
    ClientCursor cursor = new ClientCursor(done.results().get(0), route.link(), cursors::remove);
    return cursor
        .attach(done.spool())
        .thenApply(
            attached -> {
              cursors.add(cursor);
              if (isCancelled()) {
                cursor.close();
              }
              return attached;
            });
  }

  private CompletionStage<Done> deliver(Delivery delivery) {
    checkNotFailed();
    current = delivery;
    delivery.attempt();
    return delivery.done;
  }

  /** A call of the session, which may be a whole script, has ended. */
  void nextCall() {
    call.incrementAndGet();
  }

  /** Cancels the session's oldest call that has not ended, even if it has not begun. */
  void cancel(BooleanSupplier hasCall) {
    long oldest = call.get();
    if (hasCall.getAsBoolean()) {
      cancelledCall = oldest;
      Delivery delivery = current;
      if (delivery != null && isCancelled()) {
        delivery.cancel.run();
      }
    }
    cursors.forEach(ClientCursor::close);
  }

  private boolean isCancelled() {
    return cancelledCall == call.get();
  }

  void close() {
    cursors.forEach(ClientCursor::close);
    Route route = held.getAndSet(null);
    if (route != null) {
      route.link().close();
    }
    become(context.in(Phase.NONE));
  }

  private final class Delivery {
    final CompletableFuture<Done> done = new CompletableFuture<>();
    private final Op op;
    private final Query query;
    private final boolean mayCommit;
    private final long began = router.database.clock.monotonicNanos();
    private final ResendBackoff backoff = new ResendBackoff();
    private int attempts;
    private ReadSet earlier;
    boolean streams;
    Target answeredBy;
    volatile Runnable cancel = () -> {};

    Delivery(Op op, Query query, boolean mayCommit) {
      this.op = op;
      this.query = query;
      this.mayCommit = mayCommit;
    }

    void attempt() {
      if (router.isStopped()) {
        giveUp(new SqlException(Reason.UNAVAILABLE, "this node has stopped"));
        return;
      } else if (isCancelled() && op != Op.ROLLBACK) {
        giveUp(Run.cancelled());
        return;
      }
      // After a failure at a replica the writer is asked, and then a replica again.
      boolean atWriter =
          op.writes
              || query.changesRows()
              || attempts % 2 == 1
              || !(readsAtReplica || mayFallBack());
      Optional<Route> found = Optional.ofNullable(held.getAndSet(null));
      Optional<Route> route =
          found.or(() -> (atWriter ? router.writer() : router.replica()).flatMap(router::borrow));
      if (route.isEmpty()) {
        retry("no writer is reachable");
      } else {
        call(route.get(), atWriter);
      }
    }

    /** Reads need three segments and writes four, so reads can outlast the writer (§2.1). */
    private boolean mayFallBack() {
      return op != Op.EXPORT
          && settings()
              .replicaReadsAfter()
              .filter(
                  limit ->
                      router.withoutWriter().compareTo(limit) > 0 || (attempts > 0 && lasts(limit)))
              .isPresent();
    }

    private boolean lasts(Duration limit) {
      return router.database.clock.monotonicNanos() - began > limit.toNanos();
    }

    private void call(Route route, boolean atWriter) {
      Target target = route.target();
      Phase phase = context.phase();
      boolean needsWriter = phase.isHeld() ? phase == Phase.WRITING : atWriter;
      // A mere suspicion of the writer must not cost a transaction, or put a commit in doubt.
      boolean hasStake = needsWriter && (op.writes || phase.isHeld());
      Call next =
          new Call(op, query, context.having(router.seen.get()), atWriter, earlier, streams, user);
      AtomicReference<Runnable> stop = new AtomicReference<>(() -> {});
      cancel = () -> stop.get().run(); // set first, because the outcome may begin another attempt
      stop.set(
          route
              .link()
              .call(
                  next,
                  () ->
                      (!needsWriter || router.isWriter(target))
                          && (hasStake || router.isReachable(target)),
                  outcome -> on(route, outcome)));
      if (isCancelled() && op != Op.ROLLBACK) {
        stop.get().run();
      }
    }

    private void on(Route route, Outcome outcome) {
      if (outcome instanceof Outcome.Answer answer) {
        onAnswer(route, answer);
      } else if (outcome instanceof Outcome.NotNow notNow) {
        router.giveBack(route);
        earlier = notNow.reads();
        context = context.phase().isHeld() ? context.in(Phase.BEGUN) : context;
        retry(notNow.why());
      } else {
        router.discard(route);
        onLost((Outcome.Lost) outcome);
      }
    }

    private void onAnswer(Route route, Outcome.Answer answer) {
      answeredBy = route.target();
      if (answer.context().phase().isHeld()) {
        held.set(route);
      } else if (answer instanceof Done first && first.spool() != 0) {
        route
            .link()
            .close(); // Its session ends after the query, and would keep a borrower waiting.
      } else {
        router.giveBack(route);
      }
      router.seen.accumulateAndGet(answer.context().seen(), Math::max);
      boolean committedAlone = op.writes && answer.context().phase() == Phase.NONE;
      become(committedAlone ? pragmas.afterTransaction(answer.context()) : answer.context());
      if (!(answer instanceof Outcome.Failure failure)) {
        current = null;
        done.complete((Done) answer);
      } else if (failure.reason() == Reason.UNKNOWN_OUTCOME
          && !mayCommit
          && query.sql().isEmpty()) {
        retry(failure.message()); // a step of an import, which may run twice
      } else {
        fail(new SqlException(failure.reason(), failure.code(), failure.message()));
      }
    }

    private void onLost(Outcome.Lost lost) {
      boolean inTransaction = context.phase().isHeld();
      if (inTransaction) {
        become(context.in(Phase.FAILED));
      }
      if (lost.sent() && mayCommit) {
        fail(ClientSession.unknownOutcome(lost.why()));
      } else if (inTransaction) {
        fail(ClientSession.lost(lost.why()));
      } else {
        retry(lost.why(), this::attemptWhenDue);
      }
    }

    /** The node may have dropped the link because it serves too many. */
    private void attemptWhenDue() {
      if (backoff.tick(router.writer()) || isCancelled() || !router.later(this::attemptWhenDue)) {
        attempt();
      }
    }

    private void retry(String why) {
      retry(why, this::attempt);
    }

    private void retry(String why, Runnable atNextTick) {
      Duration limit = settings().unavailableAfter();
      if (lasts(limit)) {
        String time = SqlSettings.named(limit, "unavailable-after");
        giveUp(
            new SqlException(
                Reason.UNAVAILABLE, "the database was not available for " + time + ": " + why));
      } else if (attempts++ == 0 || !router.later(atNextTick)) {
        attempt();
      }
    }

    /** For a call that has had no effect. A transaction that was between two nodes is lost. */
    private void giveUp(SqlException why) {
      if (earlier != null) {
        become(context.in(Phase.FAILED));
      }
      fail(why);
    }

    private void fail(SqlException why) {
      current = null;
      done.completeExceptionally(why);
    }
  }
}
