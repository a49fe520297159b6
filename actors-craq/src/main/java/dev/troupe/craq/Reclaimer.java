package dev.troupe.craq;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a full store, at once and again after deletes. RocksDB by itself frees the room of
 * deleted items only in the course of further writes, which a full node refuses.
 */
final class Reclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(Reclaimer.class);

  private final Host host;
  private final Store store;
  private final Executor blocking;
  private CompletableFuture<Void> compaction = CompletableFuture.completedFuture(null);
  private long bytesAtCompaction = Long.MAX_VALUE;

  Reclaimer(Host host, Store store, Executor blocking) {
    this.host = host;
    this.store = store;
    this.blocking = blocking;
  }

  void onHeartbeat(boolean full) {
    if (!full) {
      bytesAtCompaction = Long.MAX_VALUE;
    } else if (compaction.isDone()) {
      long bytes = host.meters().read(host.lease().get()).bytes();
      if (bytes < bytesAtCompaction) {
        compaction = CompletableFuture.runAsync(this::compact, blocking);
      }
      bytesAtCompaction = bytes;
    }
  }

  private void compact() {
    try {
      store.compact();
    } catch (RuntimeException e) {
      LOG.warn("CRAQ could not compact its full store: {}", e.toString());
    }
  }
}
