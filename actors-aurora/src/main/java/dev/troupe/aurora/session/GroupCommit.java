package dev.troupe.aurora.session;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets the commits of a queue of writers share their messages and syncs (the boxcars of §4.2),
 * which cost more processor time than short transactions do. The redo leaves when as many have
 * committed as still wait, so that the turn stays in use while it travels. Only the session that
 * has the turn calls this.
 */
final class GroupCommit {
  private final Consumer<CompletionStage<?>> holdRedo;
  private final Duration longest;
  private CompletableFuture<Void> gathered = CompletableFuture.completedFuture(null);
  private int commits;

  /** No redo is held for more than {@code longest}, because the next transaction may be slow. */
  GroupCommit(Consumer<CompletionStage<?>> holdRedo, Duration longest) {
    this.holdRedo = holdRedo;
    this.longest = longest;
  }

  /** Runs a commit, behind which so many sessions wait for the turn. */
  <T> T commit(int waiters, Supplier<T> append) {
    if (waiters > 1 && gathered.isDone()) {
      commits = 0;
      gathered = new CompletableFuture<>();
      holdRedo.accept(gathered.completeOnTimeout(null, longest.toNanos(), TimeUnit.NANOSECONDS));
    }
    T commit = append.get();
    if (!gathered.isDone() && ++commits >= waiters) {
      gathered.complete(null);
    }
    return commit;
  }
}
