package dev.troupe.raft.apply;

import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.protocol.Proposals.Waiter;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.Queue;

/** The committed entries that an applier has taken and not applied yet, and who waits for them. */
final class ApplyQueue {
  private final Prefetch prefetch;
  private final Queue<Entries> batches = new ArrayDeque<>();
  private final Queue<Waiter> waiters = new ArrayDeque<>();
  private Iterator<Entry> batch = Collections.emptyIterator();
  private Entry next;
  private long endIndex;

  ApplyQueue(Prefetch prefetch, long appliedIndex) {
    this.prefetch = prefetch;
    this.endIndex = appliedIndex + 1;
  }

  void add(RaftApplier.Apply more) {
    if (more.firstIndex() != endIndex) {
      throw new IllegalStateException(
          "entry " + more.firstIndex() + " cannot follow " + (endIndex - 1));
    }
    endIndex += more.entries().size();
    batches.add(more.entries());
    waiters.addAll(more.waiters());
  }

  /** Null at the end. */
  Entry peek() {
    while (next == null && (batch.hasNext() || !batches.isEmpty())) {
      if (batch.hasNext()) {
        next = batch.next();
      } else {
        batch = prefetch.ahead(batches.remove());
      }
    }
    return next;
  }

  /** Drops the first entry, which has this index. Returns who waits for it, or null. */
  Waiter remove(long index) {
    next = null;
    return !waiters.isEmpty() && waiters.element().index() == index ? waiters.remove() : null;
  }
}
