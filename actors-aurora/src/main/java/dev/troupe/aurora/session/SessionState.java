package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.session.Call.Op;
import dev.troupe.aurora.session.Context.Phase;
import dev.troupe.aurora.session.Outcome.Answer;
import dev.troupe.aurora.session.Outcome.Done;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A state of a {@link Session}, with its time limits.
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
abstract class SessionState {
  final Transitions session;
  final Database database;
  private final long since;

  private SessionState(Transitions session) {
    this.session = session;
    database = session.database;
    since = database.clock.monotonicNanos();
  }

  SessionState serve() {
    throw new IllegalStateException("a second call while one is under way");
  }

  SessionState arrived() {
    return this;
  }

  SessionState check() {
    return this;
  }

  SessionState abandoned() {
    return this;
  }

  /** Cancels the work that it waits for. */
  void giveUp() {}

  boolean lasts(Duration limit) {
    return session.hasPassed(limit, since);
  }

  static final class Idle extends SessionState {
    Idle(Transitions session) {
      super(session);
    }

    @Override
    SessionState serve() {
      if (session.job.call.op() == Op.ATTACH) {
        return session.attach();
      }
      session.held.reads = session.job.call.earlier();
      return session.job.call.op().writes ? session.takeTurn() : session.takeSnapshot();
    }
  }

  /** It hands calls to a spool, which answers them. */
  static final class Fetching extends SessionState {
    private final Spool spool;

    Fetching(Transitions session, Spool spool) {
      super(session);
      this.spool = spool;
    }

    @Override
    SessionState serve() {
      spool.fetch(session.job);
      session.job = null;
      return this;
    }

    @Override
    SessionState check() {
      Duration limit = database.settings.idleCursor();
      if (spool.isIdleFor(limit)) {
        String time = SqlSettings.named(limit, "idle-cursor");
        spool.cancel(new SqlException(Reason.TIME_LIMIT, "the result lay unread for " + time));
      }
      return this;
    }

    @Override
    void giveUp() {
      spool.cancel(Run.cancelled());
    }
  }

  /** In a transaction, between two of its calls. */
  private abstract static class InTransaction extends SessionState {
    InTransaction(Transitions session) {
      super(session);
    }

    @Override
    SessionState check() {
      Duration limit = database.settings.idleTransaction();
      return lasts(limit) && (session.lastSpool == null || session.lastSpool.isIdleFor(limit))
          ? new Failed(session, "it was idle for " + SqlSettings.named(limit, "idle-transaction"))
          : this;
    }

    @Override
    SessionState abandoned() {
      Duration limit = database.settings.silentAfter();
      return new Failed(
          session, "its node was silent for " + SqlSettings.named(limit, "silent-after"));
    }
  }

  /** It pins a durable snapshot, and takes an engine only for each statement. */
  static final class Reading extends InTransaction {
    Reading(Transitions session) {
      super(session);
    }

    @Override
    SessionState serve() {
      Op op = session.job.call.op();
      if (op == Op.COMMIT || op == Op.ROLLBACK) {
        return session.end(new Done(session.job.call.context(), List.of()), Phase.NONE);
      }
      return op.writes ? session.takeTurn() : session.takeReader(false);
    }
  }

  /** It has the turn. */
  static final class Writing extends InTransaction {
    Writing(Transitions session) {
      super(session);
    }

    @Override
    SessionState serve() {
      return session.job.call.op() == Op.ROLLBACK
          ? session.end(new Done(session.job.call.context(), List.of()), Phase.NONE)
          : session.write();
    }

    @Override
    SessionState check() {
      Duration limit = database.settings.idleWriter();
      Duration turn =
          database.settings.maxTurn().forBytes(session.held.writer.file().changedBytes());
      if (database.writer.waiters() == 0) {
        session.uncontestedAt = database.clock.monotonicNanos();
        return super.check();
      } else if (session.hasPassed(turn, session.uncontestedAt)) {
        return new Failed(
            session, "it kept other writes waiting for " + SqlSettings.named(turn, "max-turn"));
      }
      return lasts(limit)
          ? new Failed(
              session,
              "others waited, and it was idle for " + SqlSettings.named(limit, "idle-writer"))
          : super.check();
    }
  }

  static final class Waiting<T> extends SessionState {
    private final CompletableFuture<T> awaited;
    private final Function<T, SessionState> next;
    private final Consumer<T> giveBack;

    Waiting(
        Transitions session,
        CompletableFuture<T> awaited,
        Function<T, SessionState> next,
        Consumer<T> giveBack) {
      super(session);
      this.awaited = awaited;
      this.next = next;
      this.giveBack = giveBack;
    }

    @Override
    SessionState arrived() {
      T value;
      try {
        value = awaited.join();
      } catch (CompletionException e) {
        return session.notNow(e.getCause().getMessage());
      }
      return next.apply(value);
    }

    @Override
    SessionState check() {
      if (session.mayWait()) {
        return this;
      }
      giveUp();
      return session.stopWaiting();
    }

    @Override
    void giveUp() {
      if (!awaited.cancel(false) && !awaited.isCompletedExceptionally()) {
        giveBack.accept(awaited.join());
      }
    }
  }

  /** The turn has passed on, and the answer waits until the commit is durable (§4.2.2). */
  static final class Committing extends SessionState {
    private final CompletableFuture<Void> durable;
    private final Answer answer;

    Committing(Transitions session, CompletableFuture<Void> durable, Answer answer) {
      super(session);
      this.durable = durable;
      this.answer = answer;
    }

    @Override
    SessionState arrived() {
      try {
        durable.join();
      } catch (CompletionException e) {
        return session.end(
            session.job.failure(ClientSession.unknownOutcome(e.getCause().getMessage())),
            Phase.NONE);
      }
      database.commits.increment();
      return session.end(answer, Phase.NONE);
    }
  }

  /** The transaction was rolled back, and its client does not know yet. */
  static final class Failed extends SessionState {
    private final String why;

    Failed(Transitions session, String why) {
      super(session);
      this.why = why;
      session.held.release();
    }

    @Override
    SessionState serve() {
      return session.end(session.job.failure(ClientSession.lost(why)), Phase.FAILED);
    }
  }
}
