package dev.troupe.craq.memcached;

import dev.troupe.craq.memcached.Stats.Count;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a port's connections within their memory. */
final class Buffers {
  private static final Logger LOG = LoggerFactory.getLogger(Buffers.class);

  private final Set<Connection> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong bytes = new AtomicLong();
  private final MemcachedSettings settings;
  private final Stats stats;
  final ValueBudget values;

  Buffers(MemcachedSettings settings, Stats stats) {
    this.settings = settings;
    this.stats = stats;
    this.values = new ValueBudget(settings.valueBudgetBytes());
  }

  void add(Connection connection) {
    open.add(connection);
    stats.add(Count.CURR_CONNECTIONS, 1);
    stats.add(Count.TOTAL_CONNECTIONS, 1);
  }

  void remove(Connection connection) {
    if (open.remove(connection)) {
      stats.add(Count.CURR_CONNECTIONS, -1);
    }
  }

  long bytes() {
    return bytes.get();
  }

  /**
   * Beyond the limit the connection that holds most pays, not the one that happens to come last.
   */
  void change(long more) {
    if (more != 0 && bytes.addAndGet(more) > settings.maxBufferBytes() && more > 0) {
      shed();
    }
  }

  /** Counts anew, as connections that are being aborted have yet to give their bytes back. */
  private synchronized void shed() {
    long held = open.stream().mapToLong(Connection::heldBytes).sum();
    while (held > settings.maxBufferBytes() && !open.isEmpty()) {
      Connection largest =
          open.stream().max(Comparator.comparingLong(Connection::heldBytes)).orElse(null);
      if (largest != null) {
        held -= largest.heldBytes();
        remove(largest);
        LOG.warn("closing {}: troupe.craq.memcached.max-buffer-bytes is reached", largest.peer());
        largest.abort();
      }
    }
  }
}
