package dev.troupe.aurora.port;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.session.WriteGuard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * A database that answers at once and notes its calls. A SELECT gives a row for each argument, or a
 * megabyte for "big"; "fail" fails, and "wait" lasts until it is cancelled.
 */
public final class EchoAurora implements Aurora {
  private static final List<SqlColumn> COLUMNS = List.of(new SqlColumn("a", ""));

  public final List<String> calls = new CopyOnWriteArrayList<>();
  public final AtomicInteger open = new AtomicInteger();

  /** A statement that fails although it does not say so. */
  public volatile String failing;

  @Override
  public SqlSession session() {
    return new Session("");
  }

  @Override
  public SqlSession replicaSession() {
    return new Session("replica: ");
  }

  @Override
  public CompletionStage<Long> importFile(Path file, boolean replace, Progress progress) {
    throw new AssertionError("no port moves files");
  }

  @Override
  public CompletionStage<Long> exportFile(Path file, Progress progress) {
    throw new AssertionError("no port moves files");
  }

  private final class Session implements SqlSession, WriteGuard {
    private final String prefix;
    private volatile Transaction transaction = Transaction.NONE;
    private volatile CompletableFuture<SqlResult> waiting = new CompletableFuture<>();

    Session(String prefix) {
      this.prefix = prefix;
      open.incrementAndGet();
    }

    @Override
    public CompletionStage<SqlResult> execute(String sent, List<?> arguments) {
      String sql = bare(sent);
      waiting = new CompletableFuture<>();
      calls.add(prefix + sql);
      if (sql.contains("fail") || sql.equals(failing)) {
        return failedFuture(new SqlException(SqlException.Reason.SQL, 2067, "failed"));
      } else if (sql.contains("wait")) {
        return waiting;
      } else if (sql.startsWith("BEGIN") || sql.equals("COMMIT") || sql.equals("ROLLBACK")) {
        transaction = sql.startsWith("BEGIN") ? Transaction.OPEN : Transaction.NONE;
      }
      List<?> values =
          sql.contains("big") ? Collections.nCopies(16, "x".repeat(65_536)) : arguments;
      List<List<Object>> rows = new ArrayList<>();
      if (sql.startsWith("SELECT")) {
        values.forEach(value -> rows.add(Collections.singletonList(value)));
      }
      return completedFuture(new SqlResult(columns(sql), rows, 1, 7));
    }

    @Override
    public CompletionStage<SqlResult> execute(String sql, Map<String, ?> arguments) {
      return execute(sql, new ArrayList<>(arguments.values()));
    }

    private String bare(String sql) {
      return sql.replaceFirst("^/\\*troupe .*?\\*/(/\\*7\\*/)?", "");
    }

    private List<SqlColumn> columns(String sql) {
      return sql.startsWith("SELECT") ? COLUMNS : List.of();
    }

    @Override
    public CompletionStage<List<SqlResult>> executeMany(
        String sql, List<? extends List<?>> arguments) {
      calls.add(bare(sql) + " " + arguments);
      SqlResult one = new SqlResult(List.of(), List.of(), 1, 7);
      return completedFuture(Collections.nCopies(arguments.size(), one));
    }

    @Override
    public CompletionStage<List<SqlResult>> executeScript(String sql) {
      throw new AssertionError("the ports run statements one by one");
    }

    @Override
    public CompletionStage<SqlDescription> describe(String sql) {
      return completedFuture(new SqlDescription(List.of("", ":a"), columns(sql), true, false));
    }

    @Override
    public Transaction transaction() {
      return transaction;
    }

    @Override
    public void writeOnlyIf(BooleanSupplier mayWrite) {}

    @Override
    public void cancel() {
      waiting.completeExceptionally(new SqlException(SqlException.Reason.CANCELLED, "cancelled"));
    }

    @Override
    public void close() {
      cancel();
      open.decrementAndGet();
    }
  }
}
