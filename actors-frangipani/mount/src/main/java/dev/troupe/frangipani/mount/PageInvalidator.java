package dev.troupe.frangipani.mount;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Has the kernel drop the pages of a file after a revoke. The kernel waits for pending reads of
 * those pages, so this has a thread of its own, which begins only while the file has none.
 */
final class PageInvalidator {
  private final LongConsumer invalidate;
  private final Executor thread =
      new ThreadPoolExecutor(
          0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), PageInvalidator::daemon);
  private final Set<Long> stale = new HashSet<>();
  private final Set<Long> queued = new HashSet<>();
  private final Map<Long, Integer> reads = new HashMap<>();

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

  private void schedule(long node) {
    if (stale.contains(node) && queued.add(node)) {
      thread.execute(
          () -> {
            if (take(node)) {
              invalidate.accept(node);
            }
          });
    }
  }

  private synchronized boolean take(long node) {
    queued.remove(node);
    return !reads.containsKey(node) && stale.remove(node);
  }

  private static Thread daemon(Runnable work) {
    Thread daemon = new Thread(work, "fuse-invalidations");
    daemon.setDaemon(true);
    return daemon;
  }
}
