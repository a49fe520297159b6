package dev.troupe.frangipani.lock;

import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * The state of a workstation's lease. Beyond the paper (§6), a workstation that has lost one takes
 * its locks again under the next.
 *
 * <pre>
 * state       gets a lease  has reclaimed  hears that it is over
 * Asking      Serving       -              stays
 * Serving     -             -              Lost
 * Lost        Reclaiming    -              stays
 * Reclaiming  -             Serving        Lost
 * </pre>
 */
@InternalApi
public enum LeaseState {
  /** The workstation waits for its first lease. */
  ASKING("Asking"),

  /** Calls run while the lease is valid. */
  SERVING("Serving"),

  /** It has changes and open files but no locks, and waits for a new lease. */
  LOST("Lost"),

  /** It takes the lost locks in their order, and compares what they cover. Calls wait. */
  RECLAIMING("Reclaiming");

  private final String title;

  LeaseState(String title) {
    this.title = title;
  }

  public LeaseState onLeased() {
    return become(this == LOST ? RECLAIMING : SERVING);
  }

  public LeaseState onReclaimed() {
    return become(SERVING);
  }

  public LeaseState onOver() {
    return this == ASKING || this == LOST ? this : become(LOST);
  }

  private LeaseState become(LeaseState next) {
    LoggerFactory.getLogger(LeaseState.class)
        .debug("a lease goes from {} to {}", title, next.title);
    return next;
  }
}
