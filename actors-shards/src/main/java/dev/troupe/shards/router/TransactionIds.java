package dev.troupe.shards.router;

import dev.troupe.shards.TransactionId;
import java.util.ArrayDeque;
import java.util.random.RandomGenerator;

/**
 * Numbers a router's transactions. An inquiry aborts all earlier transactions of a series too, so
 * those that are under way together belong to different series. A coordinator remembers each series
 * that it was asked about, so they are used again.
 */
final class TransactionIds {
  private final RandomGenerator random;
  private final ArrayDeque<TransactionId> ended = new ArrayDeque<>();

  TransactionIds(RandomGenerator random) {
    this.random = random;
  }

  TransactionId next() {
    TransactionId last = ended.isEmpty() ? new TransactionId(random.nextLong(), 0) : ended.pop();
    return new TransactionId(last.router(), last.number() + 1);
  }

  void end(TransactionId id) {
    ended.push(id);
  }
}
