package dev.troupe.craq.memcached;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.craq.CraqException;
import dev.troupe.craq.Result;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Repeats a command of several calls when another client has changed its item between them. */
final class Attempts {
  private static final int MAX = 32;

  private Attempts() {}

  /** An attempt that has lost such a race gives null. */
  static <T> CompletionStage<T> untilDecided(Supplier<CompletionStage<T>> attempt) {
    return run(attempt, MAX);
  }

  private static <T> CompletionStage<T> run(Supplier<CompletionStage<T>> attempt, int left) {
    if (left == 0) {
      return CompletableFuture.failedFuture(
          new CraqException(
              CraqException.Reason.OVERLOADED, "other clients keep changing the item"));
    }
    return attempt
        .get()
        .thenCompose(it -> it != null ? completedFuture(it) : run(attempt, left - 1));
  }

  /** Changes an item, or adds it if there is none. */
  static CompletionStage<Result> changeOrAdd(
      Supplier<CompletionStage<Result>> change, Supplier<CompletionStage<Result>> add) {
    Function<Result, CompletionStage<Result>> addIfMissing =
        changed ->
            changed.status() == Result.Status.NOT_FOUND
                ? add.get().thenApply(it -> it.status() == Result.Status.EXISTS ? null : it)
                : completedFuture(changed);
    return untilDecided(() -> change.get().thenCompose(addIfMissing));
  }
}
