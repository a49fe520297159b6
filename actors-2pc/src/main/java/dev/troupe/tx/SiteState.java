package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;

/**
 * What a site's journal tells. Immutable, so that a snapshot can be written while the site goes on.
 */
interface SiteState<S extends SiteState<S>> {
  S after(TxEvent event, TxSettings settings);

  /** How often the site has started. */
  long lives();

  RecentCommits recent();

  KryoMessage snapshot();

  /** The state of which that is the snapshot. */
  S restore(Object snapshot);
}
