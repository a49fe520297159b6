package dev.troupe.tx;

import dev.troupe.tx.coordinator.TransactionCoordinator;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The transaction coordinator (§12.3, §12.4). It also gives out timestamps, and finds deadlocks.
 */
public final class Coordinator {

  private Coordinator() {}

  /**
   * The actor of {@link TxSetup#coordinator}; to be spawned once, or given to {@link
   * ReplicatedSite}.
   */
  public static Behavior<SiteCommand> create(TxSetup setup) {
    return TransactionCoordinator.create(setup);
  }
}
