package dev.troupe.aurora.session;

import dev.troupe.aurora.engine.Engine;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lends engines in the order of asking. A waiter gives up by cancelling its future. */
final class Pool {
  private final List<Engine> all;
  private final Deque<Engine> free;
  private final Deque<CompletableFuture<Engine>> waiting = new ArrayDeque<>();

  /** Long queries that have made room, and that wait until nobody else does. */
  private final Deque<CompletableFuture<Engine>> displaced = new ArrayDeque<>();

  Pool(List<Engine> engines) {
    all = engines;
    free = new ArrayDeque<>(engines);
  }

  synchronized CompletableFuture<Engine> take(boolean wasDisplaced) {
    if (!free.isEmpty()) {
      return CompletableFuture.completedFuture(free.pop());
    }
    CompletableFuture<Engine> turn = new CompletableFuture<>();
    (wasDisplaced ? displaced : waiting).add(turn);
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
    CompletableFuture<Engine> next = waiting.isEmpty() ? displaced.poll() : waiting.poll();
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
