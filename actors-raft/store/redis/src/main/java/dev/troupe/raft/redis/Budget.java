package dev.troupe.raft.redis;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.users.Shares;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The bytes that all connections together hold: commands on their way, replies, pieces. Beside
 * these, what is expected of requests that are under way: so many small ones may ask for so much
 * that it must be known before it arrives.
 */
final class Budget {

  /** Of the limit: more than this is held by one connection alone only if it does not read. */
  private static final int HOARD = 64;

  /** Who holds less than this is not to blame; it is served up to twice the limit. */
  private static final int SMALL = 16 * 1024;

  /** Only a script returns more, and that must not cost it or others their connections. */
  private static final int LARGEST_COUNTED = 24 << 20;

  private final LongAdder used = new LongAdder();
  private final AtomicLong expected = new AtomicLong();
  private final long limit;
  private final Shares kept;

  Budget(long limit) {
    this.limit = limit;
    this.kept = new Shares(limit, "bytes in flight (troupe.redis.max-bytes-in-flight)");
  }

  /** The limit of the settings, but never more than a quarter of the heap, or it would not hold. */
  static Budget withinHeap(long limit) {
    return new Budget(Math.min(limit, Runtime.getRuntime().maxMemory() / 4));
  }

  /** The bytes for which one reply counts. */
  static long counted(long replyBytes) {
    return Math.min(replyBytes, LARGEST_COUNTED);
  }

  /** Counts bytes; negative ones are given back. */
  void add(long bytes) {
    used.add(bytes);
  }

  /** Counts bytes that a request may bring; negative ones when it has its answer. */
  void expect(long bytes) {
    expected.addAndGet(bytes);
  }

  /** False if so much is under way that requests which may bring so much have to wait. */
  boolean mayExpect(long bytes) {
    return bytes <= SMALL || expected.get() < limit / 2;
  }

  /** The most that one connection may expect at a time. */
  long share() {
    return limit / 8;
  }

  long used() {
    return used.sum();
  }

  boolean isExceeded() {
    return used.sum() > limit;
  }

  /** True if a connection that holds so much itself, a new batch included, gets no more. */
  boolean refuses(long own) {
    return isExceeded() && (own > SMALL || used.sum() > 2 * limit);
  }

  /** Begins to count a connection's subscriptions, or its transaction. */
  Kept keptBy(ClientLogin login) {
    return new Kept(login);
  }

  /** Bytes that stay for as long as their client likes, and so count towards its user's share. */
  final class Kept {
    private final Shares.Holding holding = kept.open();
    private final ClientLogin login;
    private long bytes;

    private Kept(ClientLogin login) {
      this.login = login;
    }

    long bytes() {
      return bytes;
    }

    /** The error for a client that may not keep so many more. */
    Optional<String> refusal(long more) {
      if (refuses(bytes + more)) {
        return Optional.of(Failures.USED_UP);
      }
      boolean hasShare = login.user().filter(user -> !user.isAdmin()).isPresent();
      return !hasShare || bytes + more <= SMALL
          ? Optional.empty()
          : holding.hold(login.user(), bytes + more).map(why -> "BUSY " + why + "; not executed");
    }

    /** Counts bytes; negative ones are given back. */
    void add(long more) {
      bytes += more;
      used.add(more);
      holding.set(bytes <= SMALL ? 0 : bytes);
    }
  }

  /** True if one connection that holds so much should give it up for the others. */
  boolean isHoard(long bytes) {
    return bytes > limit / HOARD && isExceeded();
  }
}
