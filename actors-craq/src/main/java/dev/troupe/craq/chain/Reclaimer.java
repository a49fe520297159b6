package dev.troupe.craq.chain;

import dev.troupe.craq.store.Store;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the store after a flush of all keys, and a full one at once and again after deletes.
 * RocksDB by itself frees the space of deleted items only in the course of further writes.
 */
final class Reclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(Reclaimer.class);

  /** For clients that flush all the time, as test suites do. */
  private static final Duration BETWEEN_FLUSHES = Duration.ofSeconds(2);

  private final Host host;
  private final Store store;
  private final Executor blocking;
  private CompletableFuture<Void> compaction = CompletableFuture.completedFuture(null);
  private long bytesAtCompaction = Long.MAX_VALUE;
  private long clearsAtCompaction;
  private long writesAtCompaction;
  private long compactedAt;

  Reclaimer(Host host, Store store, Executor blocking) {
    this.host = host;
    this.store = store;
    this.blocking = blocking;
    this.compactedAt = host.now();
  }

  void onHeartbeat(boolean full) {
    if (!full) {
      bytesAtCompaction = Long.MAX_VALUE;
    }
    if (compaction.isDone() && ((full && hasNewGarbage()) || isFlushed())) {
      clearsAtCompaction = sum(ChainLog::clears);
      writesAtCompaction = sum(ChainLog::committed);
      compactedAt = host.now();
      compaction = CompletableFuture.runAsync(this::compact, blocking);
    }
  }

  /** A cache deletes as much as it stores, so its size does not show its garbage. */
  private boolean hasNewGarbage() {
    long before = bytesAtCompaction;
    bytesAtCompaction = host.meters().read(host.lease().get()).bytes();
    return bytesAtCompaction < before
        || (host.settings().evicts()
            && store.hasSpaceOnDisk()
            && sum(ChainLog::committed) != writesAtCompaction);
  }

  private boolean isFlushed() {
    return host.now() - compactedAt >= BETWEEN_FLUSHES.toNanos()
        && sum(ChainLog::clears) != clearsAtCompaction;
  }

  private long sum(ToLongFunction<ChainLog> count) {
    Lease lease = host.lease().get();
    return lease == null ? 0 : lease.replicas().stream().map(one -> one.log).mapToLong(count).sum();
  }

  private void compact() {
    try {
      store.compact();
    } catch (RuntimeException e) {
      LOG.warn("CRAQ could not compact its store: {}", e.toString());
    }
  }
}
