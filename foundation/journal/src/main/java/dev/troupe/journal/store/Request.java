package dev.troupe.journal.store;

import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.SliceIndex;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What waits for the writer: operations to be made durable together, or none, which only waits for
 * all that was asked for before.
 *
 * @param step makes the operations when its turn has come; or null
 * @param before the outcome of the part of the same batch that this one follows; or null
 */
record Request(
    List<Operation> operations,
    SliceIndex.Step step,
    long bytes,
    CompletableFuture<Void> before,
    CompletableFuture<Void> done) {
  /** What a request costs beside its events. */
  private static final long OVERHEAD = 128;

  static Request of(List<? extends Operation> operations, CompletableFuture<Void> before) {
    long bytes = OVERHEAD + mostBytes(operations);
    return new Request(List.copyOf(operations), null, bytes, before, new CompletableFuture<>());
  }

  static Request of(SliceIndex.Step step) {
    long bytes = OVERHEAD + step.maxBytes();
    return new Request(List.of(), step, bytes, null, new CompletableFuture<>());
  }

  /** What the operations take in a frame, with all that the writer may add to them. */
  static long mostBytes(List<? extends Operation> operations) {
    long bytes = 0;
    for (Operation operation : operations) {
      bytes += operation.encodedBytes();
      bytes += operation.storesEvents() ? SliceIndex.maxBytesFor(operation.id()) : 0;
    }
    return bytes;
  }

  Request with(List<Operation> numbered) {
    return new Request(numbered, step, bytes, before, done);
  }

  boolean writes() {
    for (Operation operation : operations) {
      if (operation.storesEvents()) {
        return true;
      }
    }
    return step != null;
  }

  /** Why the part before has failed; null if it has not. */
  Throwable failureBefore() {
    return before == null ? null : before.handle((done, failure) -> failure).getNow(null);
  }

  void fail(Throwable why) {
    done.completeExceptionally(why);
  }
}
