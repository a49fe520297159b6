package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlCursor;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.engine.Query;
import dev.troupe.aurora.session.Call.Op;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Fetches the batches of a {@link Spool}, over a link of its own, as the query may occupy the
 * other.
 */
final class ClientCursor implements SqlCursor {
  private final SqlCursor first;
  private final List<SqlColumn> columns;
  private final long lastInsertRowid;
  private final Link link;
  private final Consumer<ClientCursor> onClose;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final AtomicReference<CompletableFuture<List<SqlResult>>> pending =
      new AtomicReference<>();
  private volatile boolean atEnd;

  ClientCursor(SqlResult first, Link link, Consumer<ClientCursor> onClose) {
    this.first = SqlCursor.of(first);
    this.columns = first.columns();
    this.lastInsertRowid = first.lastInsertRowid();
    this.link = link;
    this.onClose = onClose;
  }

  static SqlException lost(String why) {
    return new SqlException(Reason.UNAVAILABLE, "the rest of the result is lost: " + why);
  }

  CompletionStage<SqlCursor> attach(long spool) {
    return call(Op.ATTACH, List.of(spool)).thenApply(none -> this);
  }

  @Override
  public boolean hasMore() {
    return !atEnd;
  }

  @Override
  public CompletionStage<SqlResult> next() {
    return first.hasMore() || atEnd
        ? first.next()
        : call(Op.FETCH, List.of())
            .thenApply(batch -> new SqlResult(columns, rows(batch), 0, lastInsertRowid));
  }

  private List<List<Object>> rows(List<SqlResult> batch) {
    if (!batch.isEmpty()) {
      return batch.get(0).rows();
    }
    atEnd = true;
    close();
    return List.of();
  }

  private CompletionStage<List<SqlResult>> call(Op op, List<Object> arguments) {
    CompletableFuture<List<SqlResult>> answer = new CompletableFuture<>();
    if (!pending.compareAndSet(null, answer)) {
      throw new IllegalStateException("the last batch has not come yet");
    } else if (closed.get()) {
      close();
    } else {
      Query query = new Query("", List.of(), List.of(arguments), false);
      link.call(
          new Call(op, query, Context.INITIAL, false, null, false, null), () -> true, this::on);
    }
    return answer;
  }

  private void on(Outcome outcome) {
    if (outcome instanceof Outcome.Done done) {
      Optional.ofNullable(pending.getAndSet(null)).ifPresent(it -> it.complete(done.results()));
    } else if (outcome instanceof Outcome.Failure it) {
      end(new SqlException(it.reason(), it.code(), it.message()));
    } else {
      end(lost(((Outcome.Lost) outcome).why()));
    }
  }

  @Override
  public void close() {
    end(Run.cancelled());
  }

  private void end(SqlException why) {
    boolean wasClosed = closed.getAndSet(true);
    CompletableFuture<List<SqlResult>> answer = pending.getAndSet(null);
    if (!wasClosed) {
      link.close();
      onClose.accept(this);
    }
    if (answer != null) {
      answer.completeExceptionally(why);
    }
  }
}
