package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.engine.RowSink;
import dev.troupe.aurora.session.Outcome.Done;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Splits a large result into the call's answer and a {@link Spool}. */
final class StreamedQuery implements RowSink {
  private final Database database;
  private final Job job;
  private final Supplier<Optional<Context>> earlyContext;
  private List<SqlResult> first;
  private boolean answered;

  /** {@code earlyContext} gives the session's next context as soon as no failure can change it. */
  StreamedQuery(Database database, Job job, Supplier<Optional<Context>> earlyContext) {
    this.database = database;
    this.job = job;
    this.earlyContext = earlyContext;
  }

  Done run(Function<RowSink, SqlResult> query) {
    try {
      SqlResult rest = query.apply(this);
      if (first == null) {
        return new Done(job.call.context(), List.of(rest));
      }
      add(rest.rows());
      job.spool.finish();
      return answer(job.call.context());
    } catch (SqlException e) {
      if (first != null) {
        job.spool.fail(e);
      }
      throw e;
    }
  }

  @Override
  public void accept(List<SqlColumn> columns, List<List<Object>> rows) {
    if (first == null) {
      first =
          List.of(
              new SqlResult(columns, rows, 0, job.call.context().variables().lastInsertRowid()));
      job.spool = database.spools.open(job);
    } else {
      add(rows);
    }
    if (!answered) {
      earlyContext.get().ifPresent(context -> job.reply(answer(context)));
    }
  }

  private void add(List<List<Object>> rows) {
    job.spool.add(rows, answered ? database.settings.waitTimeout() : Duration.ZERO);
  }

  private Done answer(Context context) {
    if (!answered) {
      answered = true;
      database.spools.offer(job.spool);
    }
    Done done = new Done(context, first, null, job.spool.number);
    first = List.of();
    return done;
  }
}
