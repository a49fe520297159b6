package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.postgres.Command.Kind;
import dev.troupe.aurora.postgres.values.TypeSettings;
import dev.troupe.aurora.postgres.wire.PgError;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * PostgreSQL's rules for transactions over SQLite's. The statements of one query, or of one Sync,
 * are one implicit transaction; and after an error a transaction can only be rolled back.
 */
final class Transaction {
  private enum State {
    IDLE,
    IMPLICIT,
    EXPLICIT,
    FAILED
  }

  private final SqlSession session;
  private final Steps steps;
  private final Replies replies;
  private final Variables variables;

  /** The end of a transaction would wait for a query that still streams. */
  private final Runnable stopQueries;

  private State state = State.IDLE;

  /** Whether the client's BEGIN is under way. */
  private boolean beginning;

  /** Null where the session's default counts. */
  private Boolean readOnly;

  Transaction(
      SqlSession session, Steps steps, Replies replies, Variables variables, Runnable stopQueries) {
    this.stopQueries = stopQueries;
    this.session = session;
    this.steps = steps;
    this.replies = replies;
    this.variables = variables;
  }

  /** As ReadyForQuery tells it. */
  char status() {
    return state == State.IDLE ? 'I' : state == State.FAILED ? 'E' : 'T';
  }

  /** Refuses what may not run in this state. */
  void admit(Command command) {
    if (state == State.FAILED
        && !(command instanceof Command.Commit
            || command instanceof Command.Rollback
            || command instanceof Command.RollbackTo
            || command instanceof Command.Empty)) {
      throw new PgError(
          "25P02",
          "current transaction is aborted, commands ignored until end of transaction block");
    }
    if (command instanceof Command.Sql
        || command instanceof Command.Copy
        || command instanceof Command.CopyQuery) {
      variables.requireAsAsked();
    }
  }

  /** Comes before statements for SQLite; {@code alone} if they need no transaction of ours. */
  void enter(Kind kind, boolean alone) {
    boolean writes = kind == Kind.WRITE || kind == Kind.VACUUM;
    if (writes && (readOnly == null ? variables.readOnly() : readOnly)) {
      throw new PgError("25006", "cannot write in a read-only transaction");
    }
    if (state == State.IDLE && !alone && (kind == Kind.WRITE || kind == Kind.QUERY)) {
      call(kind == Kind.WRITE ? "BEGIN IMMEDIATE" : "BEGIN", () -> state = State.IMPLICIT);
    } else if (state == State.IMPLICIT
        && (kind == Kind.FOREIGN_KEYS_ON || kind == Kind.FOREIGN_KEYS_OFF)) {
      commitUnlessForeignKeysAre(kind == Kind.FOREIGN_KEYS_ON ? 1 : 0, alone);
    }
  }

  /** The client has opened no transaction, so ours must not keep its pragma from acting. */
  private void commitUnlessForeignKeysAre(long wanted, boolean last) {
    steps.await(
        session.execute("PRAGMA foreign_keys", List.of()),
        now -> {
          if (!now.rows().equals(List.of(List.of(wanted)))) {
            if (!last) {
              warn("01000", "PRAGMA foreign_keys commits the statements before it");
            }
            commitImplicit();
          }
        });
  }

  private void warn(String code, String message) {
    if (variables.wantsWarnings()) {
      replies.warning(code, message);
    }
  }

  void execute(String sql, List<Object> arguments, Consumer<SqlResult> then) {
    await(session.execute(sql, arguments), then);
  }

  /** Hands over the first batch, and leaves the others to the portal. */
  void stream(String sql, Portal portal, Consumer<SqlResult> then) {
    await(
        session.stream(portal.declared(sql), portal.arguments),
        cursor -> {
          SqlResult first = cursor.next().toCompletableFuture().join();
          portal.continueWith(cursor);
          then.accept(first);
        });
  }

  private <T> void await(CompletionStage<T> call, Consumer<T> then) {
    if (variables.timeoutMillis() > 0) {
      steps.unlessDone(call, variables.timeoutMillis(), session::cancel);
    }
    steps.await(
        call,
        result -> {
          // SAVEPOINT may begin a transaction, and RELEASE end it.
          if (!isOpen()) {
            ended();
          } else if (state == State.IDLE) {
            state = State.EXPLICIT;
          }
          then.accept(result);
        });
  }

  void begin(Command.Begin begin) {
    if (state == State.EXPLICIT) {
      warn("25001", "there is already a transaction in progress");
    } else if (state == State.IMPLICIT) {
      state = State.EXPLICIT;
    } else {
      beginning = true;
      call(
          begin.sql(),
          () -> {
            beginning = false;
            state = State.EXPLICIT;
            setReadOnly(begin.readOnly());
          });
    }
    setReadOnly(begin.readOnly());
  }

  PgError refuse(Command.MistakenBegin begin) {
    beginning = state == State.IDLE;
    return begin.error();
  }

  boolean isExplicit() {
    return state == State.EXPLICIT;
  }

  /** Without BEGIN it holds for the rest of its query. */
  void set(Command.SetTransaction set, boolean last) {
    if (state == State.IDLE && last && Boolean.TRUE.equals(set.readOnly())) {
      throw new PgError("25P01", "SET TRANSACTION can only be used in transaction blocks");
    }
    steps.next(() -> setReadOnly(set.readOnly()));
    enter(Kind.QUERY, last || set.readOnly() == null);
  }

  private void setReadOnly(Boolean wanted) {
    if (wanted != null && state != State.IDLE) {
      readOnly = wanted;
    }
  }

  /** Returns the tag, which tells a client that its COMMIT was none. */
  String end(boolean commit) {
    variables.transactionEnds(commit);
    String verb = commit && state != State.FAILED ? "COMMIT" : "ROLLBACK";
    if (state == State.IDLE) {
      warn("25P01", "there is no transaction in progress");
    } else if (verb.equals("COMMIT")) {
      // If it fails, as on a deferred constraint, it is rolled back like an implicit one.
      state = State.IMPLICIT;
      commitImplicit();
    } else {
      rollBack();
    }
    return verb;
  }

  void rollBackTo(Command.RollbackTo savepoint) {
    // The session would take it for the end of a transaction that it has lost.
    if (session.transaction() != SqlSession.Transaction.OPEN && state != State.IDLE) {
      throw new PgError("40001", "the whole transaction was rolled back, with its savepoints");
    }
    call(
        savepoint.sql(),
        () -> {
          variables.transactionEnds(false);
          state = state == State.FAILED ? State.EXPLICIT : state;
        });
  }

  void commitImplicit() {
    if (state == State.IMPLICIT) {
      stopQueries.run();
      call("COMMIT", this::ended);
    }
  }

  /** Comes after every error. */
  void failed() {
    if (state == State.IMPLICIT || state == State.IDLE) {
      rollBack();
    } else if (state == State.EXPLICIT) {
      state = State.FAILED;
    }
    // psql goes on after a failed BEGIN, and each statement would commit by itself. A driver does
    // not, and would never send the ROLLBACK.
    if (beginning && variables.types().style() == TypeSettings.Style.PRINTED) {
      state = State.FAILED;
    }
    beginning = false;
  }

  private void rollBack() {
    stopQueries.run();
    ended();
    if (isOpen()) {
      // A writer that is gone has rolled back too. But later statements must not join the old one.
      steps.await(
          session.execute("ROLLBACK", List.of()).handle((result, failure) -> failure),
          failure -> {
            if (isOpen()) {
              throw PgError.fatal("08006", "the transaction cannot be ended: " + failure);
            }
          });
    }
  }

  private boolean isOpen() {
    return session.transaction() != SqlSession.Transaction.NONE;
  }

  private void ended() {
    state = State.IDLE;
    readOnly = null;
  }

  private void call(String sql, Runnable then) {
    steps.await(session.execute(sql, List.of()), result -> then.run());
  }
}
