package dev.troupe.raft.typed;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs a committed command that has overflowed this member's stack. The depth that a thread bears
 * depends on its JVM's compiler, so the leader may have run the command.
 */
final class DeepStack {
  /** Memory is taken only as far as the stack grows. */
  private static final long BYTES = 256L << 20;

  private DeepStack() {}

  /** Waits for the work, as the caller would for a handler. No dispatcher sets a stack's size. */
  static <T> T call(Supplier<T> work) {
    try {
      return CompletableFuture.supplyAsync(
              work, task -> new Thread(null, task, "troupe-deep-stack", BYTES).start())
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException thrown ? thrown : e;
    }
  }
}
