package dev.troupe.aurora;

import java.util.concurrent.CompletionStage;

/**
 * A result of any size, in batches. It shows one snapshot, whatever its session does meanwhile. The
 * query may still be running, so a later batch can fail with its error, and the next statement of
 * its transaction waits for it.
 */
public interface SqlCursor extends AutoCloseable {
  /** A cursor over a result that is already whole. */
  static SqlCursor of(SqlResult whole) {
    return new WholeResult(whole);
  }

  /** Whether a batch is left. The first one is always there, without a wait. */
  boolean hasMore();

  /** The next batch, which may have no rows. Wait for it before you ask again. */
  CompletionStage<SqlResult> next();

  /** Stops the query, and frees the unread rows. The last batch and a failure do so too. */
  @Override
  void close();
}
