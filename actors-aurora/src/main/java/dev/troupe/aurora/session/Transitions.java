package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.engine.Engine;
import dev.troupe.aurora.session.Call.Op;
import dev.troupe.aurora.session.Context.Phase;
import dev.troupe.aurora.session.Outcome.Answer;
import dev.troupe.aurora.session.Outcome.Done;
import dev.troupe.aurora.session.Outcome.Failure;
import dev.troupe.aurora.session.SessionState.Committing;
import dev.troupe.aurora.session.SessionState.Fetching;
import dev.troupe.aurora.session.SessionState.Idle;
import dev.troupe.aurora.session.SessionState.Reading;
import dev.troupe.aurora.session.SessionState.Waiting;
import dev.troupe.aurora.session.SessionState.Writing;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.VolumeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Carries out the steps of a {@link Session}'s call. Each returns the session's next state. */
final class Transitions {
  final Database database;
  final HeldResources held;
  private final BiConsumer<CompletableFuture<?>, SessionState> resumeAfter;

  /** Null between calls. */
  Job job;

  Spool lastSpool;
  long uncontestedAt;
  private long jobArrivedAt;

  /** {@code resumeAfter} tells a state, on the actor's thread, that a future has completed. */
  Transitions(Database database, BiConsumer<CompletableFuture<?>, SessionState> resumeAfter) {
    this.database = database;
    this.held = new HeldResources(database);
    this.resumeAfter = resumeAfter;
  }

  void accept(Job next) {
    job = next;
    jobArrivedAt = database.clock.monotonicNanos();
  }

  void stop() {
    held.release();
    if (job != null) {
      send(new Outcome.Lost("the session has stopped", true));
    }
    database.sessions.release();
  }

  SessionState attach() {
    Optional<Spool> spool = database.spools.claim(job.call.number(0));
    send(
        spool.isPresent()
            ? new Done(job.call.context(), List.of())
            : job.failure(ClientCursor.lost("its node no longer has it")));
    return spool.isPresent() ? new Fetching(this, spool.get()) : new Idle(this);
  }

  SessionState takeSnapshot() {
    Volume.State role = database.volume.role().state();
    boolean isWriter = role == Volume.State.OPEN || role == Volume.State.READ_ONLY;
    if (!isWriter && (job.call.atWriter() || role != Volume.State.FOLLOWING)) {
      return notNow(role == Volume.State.RECOVERING ? "the writer recovers" : "the writer changes");
    }
    return awaitVolume(
        job.call.atWriter()
            ? database.volume.current()
            : database.volume.snapshot(job.call.context().seen()),
        taken -> {
          held.snapshot = taken;
          return takeReader(false);
        });
  }

  SessionState takeReader(boolean wasDisplaced) {
    return await(
        database.readers.take(job.call.user(), wasDisplaced), this::read, database.readers::give);
  }

  private SessionState read(Engine engine) {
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
    return answer(answer, Phase.READING, new Reading(this));
  }

  SessionState takeTurn() {
    if (database.volume.role().state() == Volume.State.RECOVERING) {
      return notNow("the writer recovers"); // A write that waited would be in doubt if it died.
    }
    return await(
        database.writer.take(job.call.user(), false), this::takeEndOfLog, database.writer::give);
  }

  private SessionState takeEndOfLog(Engine writer) {
    held.writer = writer;
    return awaitVolume(database.volume.begin(), this::begin);
  }

  private SessionState begin(Volume.Transaction begun) {
    uncontestedAt = database.clock.monotonicNanos();
    try {
      held.beginWriting(begun, job);
    } catch (SqlException e) {
      return rollBack(e);
    }
    return write();
  }

  SessionState write() {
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
        ? answer(answer, Phase.WRITING, new Writing(this))
        : commit(answer);
  }

  /** Also after an error, which may rest on an earlier commit that is not yet durable. */
  private SessionState commit(Answer answer) {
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
        durable, new Committing(this, durable, answer.with(answer.context().having(commit.lsn()))));
  }

  private <T extends Snapshot> SessionState awaitVolume(
      CompletionStage<T> stage, Function<T, SessionState> next) {
    return await(HeldResources.cancellable(stage), next, Snapshot::close);
  }

  private <T> SessionState await(
      CompletableFuture<T> future, Function<T, SessionState> next, Consumer<T> back) {
    return until(future, new Waiting<>(this, future, next, back));
  }

  private SessionState until(CompletableFuture<?> future, SessionState waiting) {
    if (future.isDone()) {
      return waiting.arrived();
    }
    resumeAfter.accept(future, waiting);
    return waiting;
  }

  boolean hasPassed(Duration limit, long since) {
    return database.clock.monotonicNanos() - since > limit.toNanos();
  }

  boolean mayWait() {
    return !job.cancelled && !hasPassed(database.settings.waitTimeout(), jobArrivedAt);
  }

  SessionState stopWaiting() {
    held.releaseTurn();
    SqlException why = job.cancelled ? Run.cancelled() : Run.waitedTooLong(database.settings);
    Phase phase = job.call.context().phase();
    return phase == Phase.READING
        ? answer(job.failure(why), phase, new Reading(this))
        : end(job.failure(why), held.reads == null ? phase : Phase.FAILED);
  }

  private SessionState rollBack(SqlException cause) {
    boolean mayBeRepeated = job.isInTransaction() && cause.reason() == Reason.UNAVAILABLE;
    SqlException why = mayBeRepeated ? ClientSession.lost(cause.getMessage()) : cause;
    return end(job.failure(why), job.isInTransaction() ? Phase.FAILED : Phase.NONE);
  }

  SessionState end(Answer answer, Phase phase) {
    lastSpool = null;
    held.release();
    return answer(answer, phase, new Idle(this));
  }

  private SessionState answer(Answer answer, Phase phase, SessionState next) {
    database.statements.increment();
    database.errors.add(answer instanceof Failure ? 1 : 0);
    send(answer.with(answer.context().in(phase)));
    return next;
  }

  SessionState notNow(String why) {
    Outcome outcome = new Outcome.NotNow(why, held.reads);
    held.release();
    send(outcome);
    return new Idle(this);
  }

  private void send(Outcome outcome) {
    Job answered = job;
    job = null;
    lastSpool = answered.spool == null ? lastSpool : answered.spool;
    answered.reply(outcome);
  }
}
