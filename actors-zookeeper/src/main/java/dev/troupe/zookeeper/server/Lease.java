package dev.troupe.zookeeper.server;

/**
 * How long a member may answer one session. Times are of the member's monotonic clock.
 *
 * <p>ZooKeeper's client gives up a connection that is silent for two thirds of the timeout. A
 * member answers only within one third after it has proposed something that renewed the session. So
 * the client has learnt that it is disconnected before the group ends its session and frees its
 * locks, also if its member is cut off or frozen.
 */
final class Lease {
  private final long timeout;
  private long renewed;
  private long asked;
  private long heard;
  private long waitingSince;
  private boolean waiting;

  /** Of a session whose connection was proposed at this time. */
  Lease(long timeoutNanos, long proposed) {
    this.timeout = timeoutNanos;
    this.renewed = proposed;
    this.asked = proposed;
    this.heard = proposed;
  }

  void heard(long now) {
    heard = now;
  }

  boolean holds(long now) {
    return now - renewed < timeout / 3;
  }

  /** A write or a touch is on its way to the log. */
  void asked(long now) {
    asked = now;
    awaits(now);
  }

  /** The client waits for the group. */
  void awaits(long now) {
    waitingSince = waiting ? waitingSince : now;
    waiting = true;
  }

  /** The member has applied a write or a touch that it proposed at this time. */
  void renew(long proposed, long now) {
    if (proposed - renewed > 0) {
      renewed = proposed;
    }
    waiting = asked - renewed > 0;
    waitingSince = now;
  }

  /** Whether the group should hear of the client: it has spoken, and half of the lease is over. */
  boolean wantsTouch(long now) {
    return heard - renewed > 0 && now - asked >= timeout / 6;
  }

  /** Whether the client has spoken since the last write or touch was proposed. */
  boolean owesTouch() {
    return heard - asked > 0;
  }

  /** Whether the client should try another member, while a third of its timeout is left. */
  boolean isCutOff(long now) {
    return waiting && now - renewed > timeout * 2 / 3 && now - waitingSince > timeout / 6;
  }

  /** Whether the client is gone. The group says so earlier, unless this member is cut off. */
  boolean isSilent(long now) {
    return now - heard > 2 * timeout;
  }
}
