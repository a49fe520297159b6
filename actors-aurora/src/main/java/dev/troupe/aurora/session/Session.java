package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.engine.Engine;
import dev.troupe.aurora.session.Call.Op;
import dev.troupe.aurora.session.Context.Phase;
import dev.troupe.aurora.session.Outcome.Answer;
import dev.troupe.aurora.session.Outcome.Done;
import dev.troupe.aurora.session.Outcome.Failure;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.VolumeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Serves one call at a time, and holds its transaction. It runs the engine on its own thread, so
 * that a statement of the transaction which has the turn passes no further actor.
 *
 * <pre>
 * Idle, Reading -- a call --> Waiting   for a snapshot, an engine, or the turn to write
 * Waiting       -- a read --> Idle, or Reading within a transaction
 * Waiting      -- a write --> Committing, or Writing within a transaction
 * Writing       -- COMMIT --> Committing -- durable --> Idle
 * Reading, Writing -- idle too long --> Failed -- a call --> Idle
 * Idle          -- ATTACH --> Fetching   the rest of another session's result
 * </pre>
 */
final class Session extends AbstractBehavior<Session.Command> {
  private static final Duration TICK = Duration.ofMillis(100);

  interface Command {}

  enum Signal implements Command {
    /** Look at the clock, and at whether the job was cancelled. */
    CHECK,
    /** The client's node has fallen silent. */
    ABANDONED,
    CLOSE
  }

  private record Arrived(State awaitedBy) implements Command {}

  private final Database database;
  private final TimerScheduler<Command> timers;
  private final Holdings held;
  private State state;
  private Job job;
  private Spool lastSpool;
  private long jobArrivedAt;
  private long uncontestedAt;

  static Behavior<Command> create(Database database) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Session(context, timers, database)));
  }

  private Session(ActorContext<Command> context, TimerScheduler<Command> timers, Database shared) {
    super(context);
    this.timers = timers;
    this.database = shared;
    this.held = new Holdings(shared);
    this.state = new Idle();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Job.class, this::onJob)
        .onMessage(Arrived.class, it -> become(it.awaitedBy() == state ? state.arrived() : state))
        .onMessageEquals(Signal.CHECK, () -> become(state.check()))
        .onMessageEquals(Signal.ABANDONED, () -> become(state.abandoned()))
        .onMessageEquals(Signal.CLOSE, Behaviors::stopped)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onJob(Job next) {
    job = next;
    jobArrivedAt = database.clock.monotonicNanos();
    if (!timers.isTimerActive(Signal.CHECK)) {
      timers.startTimerWithFixedDelay(Signal.CHECK, TICK);
    }
    return become(state.serve());
  }

  private Behavior<Command> become(State next) {
    state = next;
    return this;
  }

  private Behavior<Command> onStop() {
    if (state instanceof Waiting<?> waiting) {
      waiting.giveUp();
    } else if (state instanceof Fetching fetching) {
      fetching.spool.cancel(Run.cancelled());
    }
    held.release();
    if (job != null) {
      send(new Outcome.Lost("the session has stopped", true));
    }
    database.sessions.release();
    return this;
  }

  private abstract class State {
    private final long since = database.clock.monotonicNanos();

    State serve() {
      throw new IllegalStateException("a second call while one is under way");
    }

    State arrived() {
      return this;
    }

    State check() {
      return this;
    }

    State abandoned() {
      return this;
    }

    boolean lasts(Duration limit) {
      return hasPassed(limit, since);
    }
  }

  private boolean hasPassed(Duration limit, long since) {
    return database.clock.monotonicNanos() - since > limit.toNanos();
  }

  private final class Idle extends State {
    @Override
    State serve() {
      if (job.call.op() == Op.ATTACH) {
        return attach();
      }
      held.reads = job.call.earlier();
      return job.call.op().writes ? takeTurn() : takeSnapshot();
    }

    @Override
    State check() {
      timers.cancel(Signal.CHECK);
      return this;
    }
  }

  /** It hands calls to a spool, which answers them. */
  private final class Fetching extends State {
    private final Spool spool;

    Fetching(Spool spool) {
      this.spool = spool;
    }

    @Override
    State serve() {
      spool.fetch(job);
      job = null;
      return this;
    }

    @Override
    State check() {
      Duration limit = database.settings.idleCursor();
      if (spool.isIdleFor(limit)) {
        String time = SqlSettings.named(limit, "idle-cursor");
        spool.cancel(new SqlException(Reason.TIME_LIMIT, "the result lay unread for " + time));
      }
      return this;
    }
  }

  /** In a transaction, between two of its calls. */
  private abstract class InTransaction extends State {
    @Override
    State check() {
      Duration limit = database.settings.idleTransaction();
      return lasts(limit) && (lastSpool == null || lastSpool.isIdleFor(limit))
          ? new Failed("it was idle for " + SqlSettings.named(limit, "idle-transaction"))
          : this;
    }

    @Override
    State abandoned() {
      Duration limit = database.settings.silentAfter();
      return new Failed("its node was silent for " + SqlSettings.named(limit, "silent-after"));
    }
  }

  /** It pins a durable snapshot, and takes an engine only for each statement. */
  private final class Reading extends InTransaction {
    @Override
    State serve() {
      Op op = job.call.op();
      if (op == Op.COMMIT || op == Op.ROLLBACK) {
        return end(new Done(job.call.context(), List.of()), Phase.NONE);
      }
      return op.writes ? takeTurn() : takeReader(false);
    }
  }

  /** It has the turn. */
  private final class Writing extends InTransaction {
    @Override
    State serve() {
      return job.call.op() == Op.ROLLBACK
          ? end(new Done(job.call.context(), List.of()), Phase.NONE)
          : write();
    }

    @Override
    State check() {
      Duration limit = database.settings.idleWriter();
      Duration turn = database.settings.maxTurn().forBytes(held.writer.file().changedBytes());
      if (database.writer.waiters() == 0) {
        uncontestedAt = database.clock.monotonicNanos();
        return super.check();
      } else if (hasPassed(turn, uncontestedAt)) {
        return new Failed(
            "it kept other writes waiting for " + SqlSettings.named(turn, "max-turn"));
      }
      return lasts(limit)
          ? new Failed(
              "others waited, and it was idle for " + SqlSettings.named(limit, "idle-writer"))
          : super.check();
    }
  }

  private final class Waiting<T> extends State {
    private final CompletableFuture<T> awaited;
    private final Function<T, State> next;
    private final Consumer<T> giveBack;

    Waiting(CompletableFuture<T> awaited, Function<T, State> next, Consumer<T> giveBack) {
      this.awaited = awaited;
      this.next = next;
      this.giveBack = giveBack;
    }

    @Override
    State arrived() {
      T value;
      try {
        value = awaited.join();
      } catch (CompletionException e) {
        return notNow(e.getCause().getMessage());
      }
      return next.apply(value);
    }

    @Override
    State check() {
      if (mayWait()) {
        return this;
      }
      giveUp();
      return stopWaiting();
    }

    void giveUp() {
      if (!awaited.cancel(false) && !awaited.isCompletedExceptionally()) {
        giveBack.accept(awaited.join());
      }
    }
  }

  /** The turn has passed on, and the answer waits until the commit is durable (§4.2.2). */
  private final class Committing extends State {
    private final CompletableFuture<Void> durable;
    private final Answer answer;

    Committing(CompletableFuture<Void> durable, Answer answer) {
      this.durable = durable;
      this.answer = answer;
    }

    @Override
    State arrived() {
      try {
        durable.join();
      } catch (CompletionException e) {
        return end(
            job.failure(ClientSession.unknownOutcome(e.getCause().getMessage())), Phase.NONE);
      }
      database.commits.increment();
      return end(answer, Phase.NONE);
    }
  }

  /** The transaction was rolled back, and its client does not know yet. */
  private final class Failed extends State {
    private final String why;

    Failed(String why) {
      this.why = why;
      held.release();
    }

    @Override
    State serve() {
      return end(job.failure(ClientSession.lost(why)), Phase.FAILED);
    }
  }

  private State attach() {
    Optional<Spool> spool = database.spools.claim(job.call.number(0));
    send(
        spool.isPresent()
            ? new Done(job.call.context(), List.of())
            : job.failure(ClientCursor.lost("its node no longer has it")));
    return spool.<State>map(Fetching::new).orElse(state);
  }

  private State takeSnapshot() {
    Volume.State role = database.volume.role().state();
    boolean isWriter = role == Volume.State.OPEN || role == Volume.State.READ_ONLY;
    if (!isWriter && (job.call.atWriter() || role != Volume.State.FOLLOWING)) {
      return notNow(role == Volume.State.RECOVERING ? "the writer recovers" : "the writer changes");
    }
    return awaitVolume(
        database.volume.snapshot(job.call.context().seen()),
        taken -> {
          held.snapshot = taken;
          return takeReader(false);
        });
  }

  private State takeReader(boolean wasDisplaced) {
    return await(database.readers.take(wasDisplaced), this::read, database.readers::give);
  }

  private State read(Engine engine) {
    Call call = job.call;
    Run run = new Run(database, engine, job, true);
    run.mayAnswerEarly(
        call.context()
            .having(held.snapshot.lsn())
            .in(job.isInTransaction() ? Phase.READING : Phase.NONE));
    Answer answer;
    try (run) {
      engine.moveTo(held.snapshot);
      answer = run.perform();
    } catch (SqlException e) {
      answer = job.failure(e);
    } finally {
      database.readers.give(engine);
    }
    if (answer instanceof Failure && run.wasDisplaced()) {
      return mayWait() ? takeReader(true) : stopWaiting();
    }
    answer = answer.with(answer.context().having(held.snapshot.lsn()));
    Phase phase = call.context().phase();
    if (phase == Phase.NONE || (phase == Phase.BEGUN && call.op() == Op.DESCRIBE)) {
      return end(answer, phase);
    }
    held.remember(call, answer);
    return answer(answer, Phase.READING, new Reading());
  }

  private State takeTurn() {
    if (database.volume.role().state() == Volume.State.RECOVERING) {
      return notNow("the writer recovers"); // A write that waited would be in doubt if it died.
    }
    return await(database.writer.take(false), this::takeEndOfLog, database.writer::give);
  }

  private State takeEndOfLog(Engine writer) {
    held.writer = writer;
    return awaitVolume(database.volume.begin(), this::begin);
  }

  private State begin(Volume.Transaction begun) {
    uncontestedAt = database.clock.monotonicNanos();
    try {
      held.beginWriting(begun, job);
    } catch (SqlException e) {
      return rollBack(e);
    }
    return write();
  }

  private State write() {
    Answer answer;
    try (Run run = new Run(database, held.writer, job, false)) {
      answer = run.perform();
    } catch (SqlException e) {
      if (e.reason() != Reason.SQL && (job.call.op().writes || !held.writer.inTransaction())) {
        return rollBack(e);
      }
      answer = job.failure(e);
    }
    return held.writer.inTransaction()
        ? answer(answer, Phase.WRITING, new Writing())
        : commit(answer);
  }

  /** Also after an error, which may rest on an earlier commit that is not yet durable. */
  private State commit(Answer answer) {
    Volume.Commit commit;
    try {
      commit = held.commit();
    } catch (SqlException e) {
      return rollBack(e);
    } catch (VolumeException e) {
      if (e.reason() == VolumeException.Reason.TOO_LARGE) {
        return rollBack(new SqlException(Reason.TOO_LARGE, e.getMessage()));
      }
      return job.isInTransaction()
          ? rollBack(ClientSession.lost(e.getMessage()))
          : notNow(e.getMessage());
    }
    held.release();
    CompletableFuture<Void> durable = commit.durable().toCompletableFuture();
    return until(
        durable, new Committing(durable, answer.with(answer.context().having(commit.lsn()))));
  }

  private <T extends Snapshot> State awaitVolume(
      CompletionStage<T> stage, Function<T, State> next) {
    return await(Holdings.cancellable(stage), next, Snapshot::close);
  }

  private <T> State await(CompletableFuture<T> future, Function<T, State> next, Consumer<T> back) {
    return until(future, new Waiting<>(future, next, back));
  }

  private State until(CompletableFuture<?> future, State waiting) {
    if (future.isDone()) {
      return waiting.arrived();
    }
    getContext().pipeToSelf(future, (value, error) -> new Arrived(waiting));
    return waiting;
  }

  private boolean mayWait() {
    return !job.cancelled && !hasPassed(database.settings.waitTimeout(), jobArrivedAt);
  }

  private State stopWaiting() {
    held.releaseTurn();
    SqlException why = job.cancelled ? Run.cancelled() : Run.waitedTooLong(database.settings);
    Phase phase = job.call.context().phase();
    return phase == Phase.READING
        ? answer(job.failure(why), phase, new Reading())
        : end(job.failure(why), held.reads == null ? phase : Phase.FAILED);
  }

  private State rollBack(SqlException cause) {
    boolean mayBeRepeated = job.isInTransaction() && cause.reason() == Reason.UNAVAILABLE;
    SqlException why = mayBeRepeated ? ClientSession.lost(cause.getMessage()) : cause;
    return end(job.failure(why), job.isInTransaction() ? Phase.FAILED : Phase.NONE);
  }

  private State end(Answer answer, Phase phase) {
    lastSpool = null;
    held.release();
    return answer(answer, phase, new Idle());
  }

  private State answer(Answer answer, Phase phase, State next) {
    database.statements.increment();
    database.errors.add(answer instanceof Failure ? 1 : 0);
    send(answer.with(answer.context().in(phase)));
    return next;
  }

  private State notNow(String why) {
    Outcome outcome = new Outcome.NotNow(why, held.reads);
    held.release();
    send(outcome);
    return new Idle();
  }

  private void send(Outcome outcome) {
    Job answered = job;
    job = null;
    lastSpool = answered.spool == null ? lastSpool : answered.spool;
    answered.reply(outcome);
  }
}
