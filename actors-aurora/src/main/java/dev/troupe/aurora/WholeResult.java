package dev.troupe.aurora;

import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/** A cursor with a single batch. */
final class WholeResult implements SqlCursor {
  private final AtomicReference<SqlResult> unread;

  WholeResult(SqlResult result) {
    unread = new AtomicReference<>(result);
  }

  @Override
  public boolean hasMore() {
    return unread.get() != null;
  }

  @Override
  public CompletionStage<SqlResult> next() {
    SqlResult result = unread.getAndSet(null);
    if (result == null) {
      throw new NoSuchElementException("no batch is left");
    }
    return CompletableFuture.completedFuture(result);
  }

  @Override
  public void close() {}
}
