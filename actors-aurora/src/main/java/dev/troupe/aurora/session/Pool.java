package dev.troupe.aurora.session;

import dev.troupe.aurora.engine.Engine;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lends engines to the users in turn, and to each user's sessions in the order of asking. So a user
 * with many forgotten transactions keeps another waiting for only one of them. A waiter gives up by
 * cancelling its future.
 */
final class Pool {
  private final List<Engine> all;
  private final Deque<Engine> free;
  private final Lines<CompletableFuture<Engine>> waiting = new Lines<>();

  /** Long queries that have made space, and that wait until nobody else does. */
  private final Lines<CompletableFuture<Engine>> displaced = new Lines<>();

  Pool(List<Engine> engines) {
    all = engines;
    free = new ArrayDeque<>(engines);
  }

  synchronized CompletableFuture<Engine> take(String user, boolean wasDisplaced) {
    if (!free.isEmpty()) {
      waiting.served(user);
      return CompletableFuture.completedFuture(free.pop());
    }
    CompletableFuture<Engine> turn = new CompletableFuture<>();
    (wasDisplaced ? displaced : waiting).add(user, turn);
    return turn;
  }

  void give(Engine engine) {
    engine.leave();
    CompletableFuture<Engine> next;
    do {
      next = nextOrKeep(engine);
    } while (next != null && !next.complete(engine));
  }

  private synchronized CompletableFuture<Engine> nextOrKeep(Engine engine) {
    CompletableFuture<Engine> next = waiting.size() == 0 ? displaced.poll() : waiting.poll();
    if (next == null) {
      free.push(engine); // the one that was used last has the warmest caches
    }
    return next;
  }

  /** Without the displaced ones. */
  synchronized int waiters() {
    return waiting.size();
  }

  void tick() {
    all.forEach(Engine::watch);
    forgetCancelled();
  }

  private synchronized void forgetCancelled() {
    waiting.removeIf(CompletableFuture::isDone);
    displaced.removeIf(CompletableFuture::isDone);
  }
}
