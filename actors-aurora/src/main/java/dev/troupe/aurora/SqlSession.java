package dev.troupe.aurora;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A connection to the database, as SQLite has them: each statement commits by itself unless {@code
 * BEGIN} came before, and one that fails leaves its transaction open unless {@link #transaction}
 * says otherwise. A session outlives a change of the writer; its open transaction does not.
 *
 * <p>A transaction that writes may read commits that are not yet durable, and is lost if they are.
 * So act on its rows only after its {@code COMMIT}.
 *
 * <p>Values are null, {@code Long}, {@code Double}, {@code String} and {@code byte[]}. Arguments
 * may also be {@code Integer}, {@code Short}, {@code Byte}, {@code Float} or {@code Boolean}.
 *
 * <p>Any thread may call, and calls run in the order in which they were made. A stage fails with
 * {@link SqlException}. It completes on a thread that other sessions use, so what you attach to it
 * must not block.
 */
public interface SqlSession extends AutoCloseable {
  /** Whether a transaction is open. */
  enum Transaction {
    /** Each statement commits by itself. */
    NONE,
    /** Between {@code BEGIN} and its end. */
    OPEN,
    /** The server has rolled it back. Statements fail until {@code ROLLBACK} or {@code COMMIT}. */
    FAILED
  }

  /** Runs one statement, with an argument for each parameter in SQLite's numbering. */
  CompletionStage<SqlResult> execute(String sql, List<?> arguments);

  /** Runs one statement with named arguments. A name may leave out its {@code :}, @ or $. */
  CompletionStage<SqlResult> execute(String sql, Map<String, ?> arguments);

  /** Runs one statement. */
  default CompletionStage<SqlResult> execute(String sql, Object... arguments) {
    return execute(sql, Arrays.asList(arguments));
  }

  /** Runs one statement. If it only reads, its result may have any size. */
  default CompletionStage<SqlCursor> stream(String sql, List<?> arguments) {
    return execute(sql, arguments).thenApply(SqlCursor::of);
  }

  /** Runs one statement for each list of arguments, in one call. If one fails, none has effect. */
  CompletionStage<List<SqlResult>> executeMany(String sql, List<? extends List<?>> arguments);

  /** Runs the statements of a text one by one, and stops at the first that fails. */
  CompletionStage<List<SqlResult>> executeScript(String sql);

  /** Tells a statement's parameters and columns, without running it. */
  CompletionStage<SqlDescription> describe(String sql);

  /** The state after the last call that has completed, also if it failed. */
  Transaction transaction();

  /** Closes the open cursors, and stops the call under way unless it has begun to commit. */
  void cancel();

  /** Cancels all calls, and rolls an open transaction back. It does not wait. */
  @Override
  void close();
}
