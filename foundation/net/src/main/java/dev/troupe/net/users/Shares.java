package dev.troupe.net.users;

import dev.troupe.net.tls.Complaints;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Counts each user's part of one bounded thing, and refuses by the {@link ShareRules}. Clients
 * without a user have only the limit. Safe for all threads.
 */
public final class Shares {
  private static final String NO_USER = "";

  private final Complaints complaints = new Complaints();
  private final Map<String, Long> byUser = new HashMap<>();
  private final long limit;
  private final String what;
  private long total;

  /** {@code what} follows the limit in a refusal: "connections (troupe.redis.max-connections)". */
  public Shares(long limit, String what) {
    this.limit = limit;
    this.what = what;
  }

  /** Begins to count for a connection or a request, which holds nothing yet. */
  public Holding open() {
    return new Holding();
  }

  /** What one connection or request holds. */
  public final class Holding implements AutoCloseable {
    private String owner = NO_USER;
    private volatile long held;
    private boolean closed;

    private Holding() {}

    /** Holds so much for the user in place of what it held, or says why not and changes nothing. */
    public Optional<String> hold(Optional<Login> user, long amount) {
      String name = user.map(Login::name).orElse(NO_USER);
      Optional<String> refusal;
      synchronized (Shares.this) {
        if (closed || (name.equals(owner) && amount <= held)) {
          set(amount);
          return Optional.empty();
        }
        long wanted = byUser.getOrDefault(name, 0L) - (name.equals(owner) ? held : 0) + amount;
        long after = total - held + amount;
        refusal = user.flatMap(it -> ShareRules.refusal(it, wanted, after - wanted, limit, what));
        if (refusal.isEmpty() && after > limit) {
          return Optional.of("all " + limit + " " + what + " are in use");
        } else if (refusal.isEmpty()) {
          set(0);
          owner = name;
          set(amount);
        }
      }
      // ZooKeeper's protocol has no place for the reason.
      if (refusal.isPresent() && complaints.may(name)) {
        LoggerFactory.getLogger(Shares.class).warn("refused: {}", refusal.get());
      }
      return refusal;
    }

    /** Corrects the amount without asking, as when a part is given back. */
    public void set(long amount) {
      if (amount == held) {
        return; // most requests take no lock
      }
      synchronized (Shares.this) {
        if (!closed) {
          long more = amount - held;
          held = amount;
          total += more;
          byUser.merge(owner, more, (before, same) -> before + more == 0 ? null : before + more);
        }
      }
    }

    /** All that its user holds, here and in her other holdings. */
    public long ofItsUser() {
      synchronized (Shares.this) {
        return byUser.getOrDefault(owner, 0L);
      }
    }

    /** Gives all back for good. Work that ends later cannot take anything again. */
    @Override
    public void close() {
      synchronized (Shares.this) {
        set(0);
        closed = true;
      }
    }
  }

  /** All that this user holds; for an empty one, all clients without a user. */
  public synchronized long of(Optional<Login> user) {
    return byUser.getOrDefault(user.map(Login::name).orElse(NO_USER), 0L);
  }
}
