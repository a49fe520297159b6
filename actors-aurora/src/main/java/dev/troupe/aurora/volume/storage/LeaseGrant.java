package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Host;

/**
 * A segment's half of the writer's lease. After each message of a writer it answers no other node's
 * survey for a while, and a recovery needs one of the four segments that a lease rests on.
 */
final class LeaseGrant {
  private final Host host;
  private String holder = "";
  private long end;

  LeaseGrant(Host host) {
    this.host = host;
  }

  /** The empty name stands for any writer. */
  void renew(String writer) {
    holder = writer;
    end = host.now() + host.settings.lease().toNanos() / 4 * 5;
  }

  /** A holder that surveys knows of a later epoch, and so has given up its lease. */
  boolean admitsSurveyBy(String node) {
    end = node.equals(holder) ? 0 : end;
    return host.now() > end;
  }
}
