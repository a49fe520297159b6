package dev.troupe.craq.chain;

/** Tells the server when a member needs a tick, and whether the member has failed to take one. */
final class Alarm {
  /** Longer than any process runs, and short enough to be added to a time. */
  static final long NEVER = Long.MAX_VALUE / 4;

  private volatile boolean hasWork = true;
  private volatile long dueAt;
  private volatile boolean ringing;

  /** Belongs to the server. */
  private long rungAt;

  void onWork() {
    hasWork = true;
  }

  void onTicked(long now, long idleNanos) {
    dueAt = now + idleNanos;
    hasWork = false;
    ringing = false;
  }

  boolean isDue(long now) {
    return hasWork || now - dueAt >= 0;
  }

  /** False if the last tick is still in the member's mailbox. */
  boolean ring(long now) {
    if (ringing) {
      return false;
    }
    rungAt = now;
    ringing = true;
    return true;
  }

  boolean hasRungSince(long time) {
    return ringing && rungAt - time < 0;
  }
}
