package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.engine.Engine;
import dev.troupe.aurora.engine.Query;
import dev.troupe.aurora.session.Outcome.Done;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One call on an engine, and the reasons to stop it. */
final class Run implements AutoCloseable {
  static final int PIECE_BYTES = 1 << 20;

  /** After this time a query counts as long. */
  private static final long SHORT_NANOS = Duration.ofMillis(100).toNanos();

  /** A statement earns time by no more growth than this, so that an endless INSERT ends. */
  private static final long MAX_COUNTED_GROWTH = 512 << 20;

  private static final Query COMMIT = Query.of("COMMIT");
  private static final Query ANY_TABLE =
      Query.of("SELECT 1 FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' LIMIT 1");

  private final Database database;
  private final Engine engine;
  private final Job job;
  private final long began;
  private boolean mayBeDisplaced;
  private boolean isLong;
  private boolean displaced;
  private SqlException verdict;
  private long firstSize = -1;
  private Context earlyContext;

  /** A query that may be displaced stops for a short one, unless it is among the longest. */
  Run(Database database, Engine engine, Job job, boolean mayBeDisplaced) {
    this.database = database;
    this.engine = engine;
    this.job = job;
    this.mayBeDisplaced = mayBeDisplaced;
    this.began = database.clock.monotonicNanos();
  }

  static SqlException cancelled() {
    return new SqlException(Reason.CANCELLED, "the statement was cancelled");
  }

  static SqlException waitedTooLong(SqlSettings settings) {
    String limit = SqlSettings.named(settings.waitTimeout(), "wait-timeout");
    return new SqlException(Reason.TIME_LIMIT, "other sessions kept it waiting for " + limit);
  }

  /** Lets a large result begin before its query ends. The session will then have this context. */
  void mayAnswerEarly(Context context) {
    earlyContext = context;
  }

  /** A query that has answered cannot begin again, so it must be one of the long ones. */
  private synchronized Optional<Context> earlyContext() {
    if (earlyContext != null && !isLong && verdict == null) {
      isLong = database.longQueries.tryAcquire();
    }
    return Optional.ofNullable(isLong ? earlyContext : null);
  }

  Done perform() {
    Call call = job.call;
    Context context = call.context();
    if (call.streams()) {
      return new StreamedQuery(database, job, this::earlyContext)
          .run(sink -> engine.stream(call.query(), context.variables(), this::stop, sink));
    }
    switch (call.op()) {
      case READ, WRITE -> {
        List<SqlResult> results = query(call.query());
        return new Done(context.with(engine.variables()), results);
      }
      case DESCRIBE -> {
        String sql = call.query().sql();
        return call.query().arguments().get(0).isEmpty()
            ? new Done(context, List.of(), engine.describe(sql, context.variables(), this::stop))
            : new Done(context, engine.signature(sql, context.variables(), this::stop).encode());
      }
      case COMMIT -> query(COMMIT);
      case ROLLBACK -> {} // by leaving the engine
      case ATTACH, FETCH -> throw new IllegalStateException(call.op() + " needs no engine");
      case EXPORT -> {
        return row(engine.file().size(), engine.read(call.number(0), PIECE_BYTES));
      }
      case IMPORT_BEGIN -> {
        checkEmptyUnless(call.number(1) != 0);
        engine.file().claimSpare(call.number(0));
      }
      case IMPORT_ERASE -> {
        return row(engine.file().eraseSpare(call.number(0)));
      }
      case IMPORT_PIECE ->
          engine.file().fillSpare(call.number(0), call.number(1), (byte[]) call.argument(2));
      case IMPORT_END -> {
        checkEmptyUnless(call.number(1) != 0);
        engine.file().swap(call.number(0), call.number(2));
      }
    }
    return new Done(context, List.of());
  }

  List<SqlResult> query(Query query) {
    return engine.run(query, job.call.context().variables(), this::stop);
  }

  private Done row(Object... values) {
    SqlResult result = new SqlResult(List.of(), List.of(List.of(values)), 0, 0);
    return new Done(job.call.context(), List.of(result));
  }

  private void checkEmptyUnless(boolean replace) {
    if (!replace && !query(ANY_TABLE).get(0).rows().isEmpty()) {
      throw new SqlException(
          Reason.REFUSED, "the database has tables, and the import was not told to replace them");
    }
  }

  /** Null while it may go on. */
  private synchronized SqlException stop() {
    if (verdict != null) {
      return verdict;
    }
    long elapsed = database.clock.monotonicNanos() - began;
    Duration limit = timeLimit();
    if (job.cancelled) {
      verdict = cancelled();
    } else if (elapsed > limit.toNanos()) {
      verdict =
          new SqlException(
              Reason.TIME_LIMIT,
              "the statement ran longer than " + SqlSettings.named(limit, "statement-timeout"));
    } else if (mayBeDisplaced && !isLong && elapsed > SHORT_NANOS) {
      isLong = database.longQueries.tryAcquire();
      displaced = !isLong && database.readers.waiters() > 0;
      verdict = displaced ? cancelled() : null;
    }
    return verdict;
  }

  private Duration timeLimit() {
    long size = engine.file().size();
    firstSize = firstSize < 0 ? size : firstSize;
    long growth = Math.max(0, Math.min(size - firstSize, MAX_COUNTED_GROWTH));
    return database.settings.statementTimeout().forBytes(firstSize + growth);
  }

  /** Whether it was stopped only to make space, and should begin again. */
  synchronized boolean wasDisplaced() {
    return displaced;
  }

  @Override
  public synchronized void close() {
    mayBeDisplaced = false;
    if (isLong) {
      isLong = false;
      database.longQueries.release();
    }
  }
}
