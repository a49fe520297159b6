package dev.troupe.raft.lane;

/** Counts a peer's silence in ticks, and decides when to probe it and when to reconnect. */
final class Silence {
  /** Ticks in {@code troupe.raft.lane.dead-after}. */
  static final int DEAD_AFTER = 8;

  /** Each probe costs both sides a wake-up. */
  private static final int PROBE_EVERY = 4;

  /**
   * Probes of an absent peer wait in Artery's control queue, whose overflow quarantines it. So
   * after this many ticks there is only one in as many, fewer than its attempts to connect take
   * away.
   */
  private static final int SELDOM = 128;

  private final long pause;
  private final long longestBackoff;
  private boolean hasAnswered;

  /** Since the first unanswered probe; negative while the next probe is not due. */
  private long ticks = -1;

  private long reconnectAt = DEAD_AFTER;
  private Reachability verdict = Reachability.UNMONITORED;

  /** How long TCP may still wait with what it lost while the peer was unreachable. */
  private long backoffLeft;

  /** For how long a probe that {@link #probesMessages} has been unanswered. */
  private long stalled;

  /** Both in ticks: the silence that Pekko's death watch accepts, and TCP's longest wait. */
  Silence(long pause, long longestBackoff) {
    this.pause = pause;
    this.longestBackoff = longestBackoff;
  }

  void answered() {
    hasAnswered = true;
    // Pekko's own heartbeats cover a reachable peer, and its verdict takes longer than this pause.
    ticks = verdict == Reachability.REACHABLE ? -DEAD_AFTER : -PROBE_EVERY;
    reconnectAt = DEAD_AFTER;
    stalled = 0;
  }

  void tick(Reachability now) {
    ticks++;
    verdict = now;
    backoffLeft = now == Reachability.UNREACHABLE ? longestBackoff : Math.max(0, backoffLeft - 1);
    stalled = probesMessages() && ticks > 0 ? stalled + 1 : 0;
  }

  /**
   * Heartbeats have a connection of their own. After packets were lost it may work again, while
   * that of the messages still waits.
   */
  boolean probesMessages() {
    return verdict == Reachability.REACHABLE && backoffLeft > 0;
  }

  boolean shouldProbe() {
    boolean beforeReconnect = ticks < reconnectAt && reconnectAt - ticks <= DEAD_AFTER;
    boolean often = ticks < SELDOM || beforeReconnect || verdict == Reachability.REACHABLE;
    return ticks >= 0 && ticks % (often ? PROBE_EVERY : SELDOM) == 0;
  }

  /**
   * The verdict alone is too little: a restarted node answers while its old member is unreachable.
   */
  boolean shouldReconnect() {
    return hasAnswered
        && switch (verdict) {
          case REACHABLE -> stalled >= Math.max(pause, DEAD_AFTER);
          case UNREACHABLE -> ticks >= reconnectAt;
          case UNMONITORED -> ticks >= Math.max(pause, reconnectAt);
        };
  }

  /** Each new connection is given twice as long: on a busy machine it takes its time. */
  void reconnected() {
    reconnectAt = 2 * ticks;
    stalled = 0;
  }

  boolean wasReconnected() {
    return reconnectAt > DEAD_AFTER;
  }
}
