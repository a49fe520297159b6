package dev.troupe.tx.xa;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxException.Reason;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.XADataSource;

/**
 * The connections of one database. It limits and keeps them while a participant runs. Its methods
 * block, and any thread may call.
 */
public final class XaPool {

  /** The section {@code troupe.tx.pool}; reference.conf explains each key. */
  public record Settings(int maxConnections, Duration maxWait, boolean reuse) {
    public static Settings of(Config config) {
      CheckedConfig own = new CheckedConfig(config, "troupe.tx.pool");
      Duration wait = config.getDuration("troupe.tx.pool.max-wait");
      if (wait.isNegative() || wait.compareTo(Duration.ofDays(1)) > 0) {
        throw own.bad("max-wait", "must be 0 to a day");
      }
      return new Settings(
          own.count("max-connections", 1, 10_000), wait, config.getBoolean("troupe.tx.pool.reuse"));
    }
  }

  /**
   * @param first for transactions that hold nothing elsewhere. If these could take all connections,
   *     those that use two databases in opposite orders would wait for each other.
   */
  private record Limits(Semaphore all, Semaphore first, Duration maxWait) {}

  private final XADataSource source;
  private final String name;

  /** The last used comes first, so that the others age. */
  private final ArrayDeque<XaSession> idle = new ArrayDeque<>();

  /** So many at the end of {@link #idle} were not used since {@link #closeUnused}. */
  private int unused;

  private boolean keeping;
  private volatile Limits limits;

  public XaPool(XADataSource source, String name) {
    this.source = source;
    this.name = name;
  }

  public synchronized void start(Settings settings) {
    keeping = settings.reuse();
    if (limits == null) {
      int max = settings.maxConnections();
      limits =
          new Limits(
              new Semaphore(max, true), new Semaphore(max - max / 4, true), settings.maxWait());
    }
  }

  public void stop() {
    synchronized (this) {
      keeping = false;
    }
    closeIdle();
  }

  /**
   * Waits until a new branch may have a connection.
   *
   * @param isFirst whether its transaction has used no other site
   * @return to be run once, when the branch has ended
   */
  Runnable admit(boolean isFirst) {
    Limits now = limits;
    if (now == null) {
      return () -> {};
    } else if (!isFirst) {
      acquire(now.all(), now.maxWait());
      return now.all()::release;
    }
    acquire(now.first(), now.maxWait());
    try {
      acquire(now.all(), now.maxWait());
    } catch (TxException busy) {
      now.first().release();
      throw busy;
    }
    return () -> {
      now.all().release();
      now.first().release();
    };
  }

  private void acquire(Semaphore space, Duration wait) {
    try {
      if (space.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new TxException(Reason.BUSY, name + " is at the limit troupe.tx.pool.max-connections");
  }

  /** It may have broken while it was idle. */
  public synchronized Optional<XaSession> takeIdle() {
    Optional<XaSession> last = Optional.ofNullable(idle.poll());
    unused = Math.min(unused, idle.size());
    return last;
  }

  /** Recovery needs no {@link #admit}: those that have all connections may wait for its locks. */
  public XaSession open() throws SQLException {
    return XaSession.open(source);
  }

  /** For a connection without a branch, and with the settings of a new one. */
  public void giveBack(XaSession session) {
    synchronized (this) {
      if (keeping) {
        idle.push(session);
        return;
      }
    }
    session.close();
  }

  /** Closes those that have been idle since the last call. */
  public void closeUnused() {
    drop(false).forEach(XaSession::close);
  }

  void closeIdle() {
    drop(true).forEach(XaSession::close);
  }

  private synchronized List<XaSession> drop(boolean all) {
    List<XaSession> dropped = new ArrayList<>();
    for (int count = all ? idle.size() : unused; count > 0; count--) {
      dropped.add(idle.removeLast());
    }
    unused = idle.size();
    return dropped;
  }
}
