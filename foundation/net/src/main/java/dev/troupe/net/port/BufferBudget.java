package dev.troupe.net.port;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the memory of a port's clients. Beyond the limit the one that holds most pays, not the one
 * that happens to come last.
 */
public final class BufferBudget {
  private static final Logger LOG = LoggerFactory.getLogger(BufferBudget.class);

  private final Set<Share> shares = new HashSet<>();
  private final long limit;
  private final String section;
  private volatile long total;

  public BufferBudget(String section, long limit) {
    this.section = section;
    this.limit = limit;
  }

  /**
   * Begins to count a client's memory.
   *
   * @param abort ends the client; called on any thread, and must not block
   */
  public synchronized Share open(Object client, Runnable abort) {
    Share share = new Share(client, abort);
    shares.add(share);
    return share;
  }

  public long bytes() {
    return total;
  }

  /** One client's part. */
  public final class Share {
    private final Object client;
    private final Runnable abort;
    private volatile long held;

    private Share(Object client, Runnable abort) {
      this.client = client;
      this.abort = abort;
    }

    /** Says how much the client holds now. */
    public void hold(long bytes) {
      if (bytes == held) {
        return; // most requests take no lock
      }
      synchronized (BufferBudget.this) {
        if (!shares.contains(this)) {
          return;
        }
        total += bytes - held;
        held = bytes;
        while (total > limit) {
          Share largest = Collections.max(shares, Comparator.comparingLong(it -> it.held));
          LOG.warn("closing {}: {}.max-buffer-bytes is reached", largest.client, section);
          largest.close();
          largest.abort.run();
        }
      }
    }

    public void close() {
      synchronized (BufferBudget.this) {
        if (shares.remove(this)) {
          total -= held;
        }
      }
    }
  }
}
