package dev.troupe.app.node.membership;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Since when each of several things has been so at every look. */
public final class Lasting {

  /** Of a longer gap between two looks the rest does not count: this node itself stood still. */
  private static final long LONGEST_GAP = Duration.ofMillis(1500).toNanos();

  private final Map<String, Long> since = new HashMap<>();
  private final Set<String> now = new HashSet<>();
  private long lookedAt;
  private long nanos;

  /** A look begins: what nobody says in it is so no longer. */
  public void look(long nanos) {
    since.keySet().retainAll(now);
    now.clear();
    this.nanos += Math.min(nanos - lookedAt, LONGEST_GAP);
    lookedAt = nanos;
  }

  /**
   * Says that something is so, which has to be said at each look.
   *
   * @return true if it has been so for this long
   */
  public boolean holds(String what, Duration limit) {
    now.add(what);
    return nanos - since.computeIfAbsent(what, first -> nanos) >= limit.toNanos();
  }
}
