package dev.troupe.tx.site;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.protocol.TxEvent;
import java.util.random.RandomGenerator;

/**
 * What a site's journal tells. Immutable, so that a snapshot can be written while the site goes on.
 */
public interface SiteState<S extends SiteState<S>> {
  S after(TxEvent event, TxSettings settings);

  /** The first event of the next incarnation. */
  default TxEvent.Started start(RandomGenerator random) {
    return new TxEvent.Started(null);
  }

  /** How often the site has started. */
  long incarnations();

  RecentCommits recent();

  KryoMessage snapshot();

  /** The state of which that is the snapshot. */
  S restore(Object snapshot);
}
