package dev.troupe.frangipani.mount;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * Has the kernel drop the read-only pages of a file after a revoke. The kernel waits for pending
 * reads of those pages, so this has a thread of its own, which begins only while the file has none.
 */
final class PageInvalidator {
  private final LongConsumer invalidate;
  private final Executor thread = Notifications.thread("fuse-invalidations");
  private final Set<Long> stale = new HashSet<>();
  private final Set<Long> queued = new HashSet<>();
  private final Map<Long, Integer> reads = new HashMap<>();
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

  PageInvalidator(LongConsumer invalidate) {
    this.invalidate = invalidate;
  }

  synchronized void onStale(long node) {
    stale.add(node);
    schedule(node);
  }

  synchronized void onRead(long node) {
    reads.merge(node, 1, Integer::sum);
  }

  synchronized void onReadAnswered(long node) {
    reads.computeIfPresent(node, (same, count) -> count == 1 ? null : count - 1);
    schedule(node);
  }

  /** Completes when the pages are gone that are stale now, even if their files are being read. */
  synchronized CompletableFuture<Void> finish() {
    if (!stale.isEmpty()) {
      List<Long> nodes = List.copyOf(stale);
      stale.clear();
      last = CompletableFuture.runAsync(() -> nodes.forEach(invalidate::accept), thread);
    }
    return last;
  }

  private void schedule(long node) {
    if (stale.contains(node) && queued.add(node)) {
      last =
          CompletableFuture.runAsync(
              () -> {
                if (take(node)) {
                  invalidate.accept(node);
                }
              },
              thread);
    }
  }

  private synchronized boolean take(long node) {
    queued.remove(node);
    return !reads.containsKey(node) && stale.remove(node);
  }
}
