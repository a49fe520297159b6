package dev.troupe.journal;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What waits for the writer: operations to be made durable together, or none, which only waits for
 * all that was asked for before.
 *
 * @param before the outcome of the part of the same batch that this one follows; or null
 */
record Request(
    List<Operation> operations,
    long bytes,
    CompletableFuture<Void> before,
    CompletableFuture<Void> done) {
  /** What a request costs beside its events. */
  private static final long OVERHEAD = 128;

  static Request of(List<? extends Operation> operations, CompletableFuture<Void> before) {
    long bytes = OVERHEAD + Operation.encodedBytes(operations);
    return new Request(List.copyOf(operations), bytes, before, new CompletableFuture<>());
  }

  Request with(List<Operation> numbered) {
    return new Request(numbered, bytes, before, done);
  }

  boolean writes() {
    for (Operation operation : operations) {
      if (operation.storesEvents()) {
        return true;
      }
    }
    return false;
  }

  /** Why the part before has failed; null if it has not. */
  Throwable failureBefore() {
    return before == null ? null : before.handle((done, failure) -> failure).getNow(null);
  }

  void fail(Throwable why) {
    done.completeExceptionally(why);
  }
}
