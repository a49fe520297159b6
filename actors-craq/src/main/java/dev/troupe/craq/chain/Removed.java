package dev.troupe.craq.chain;

/**
 * A node that is not in the chain. It keeps the items while the chain lacks a member, because it
 * may then join again and fetch only what has changed.
 */
final class Removed extends Member {
  private boolean dropped;

  Removed(Place place) {
    super(place);
  }

  @Override
  void onEntry() {
    onTick();
    release();
  }

  @Override
  void onTick() {
    if (!dropped && !mayReturn()) {
      log.drop();
      dropped = true;
    }
  }

  @Override
  long idleNanos() {
    return dropped ? Alarm.NEVER : 0;
  }

  /** A full node cannot join, so it needs the space more than the items. */
  private boolean mayReturn() {
    Lease lease = host.lease().get();
    return lease == null
        || (chain.members().size() < host.settings().copies()
            && host.settings().holdChains()
            && !lease.configuration().drained().contains(host.node())
            && !lease.full().contains(host.node()));
  }
}
