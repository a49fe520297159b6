package dev.troupe.frangipani.petal;

import dev.troupe.net.Address;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a cluster's failure detector and membership tell. A hint may be late or false, so it only
 * hastens a failover or spares a call: a lease ends by its time alone. Actors ask at their ticks,
 * and the answers must not block.
 */
@InternalApi
public interface Hints {
  /** For a participant outside a cluster. */
  Hints NONE = node -> false;

  /** Whether the node of this name seems to have failed, or has left. False of an unknown one. */
  boolean suspects(String node);

  /** The node that seems to have the manager and the lock server. */
  default Optional<Address> masters() {
    return Optional.empty();
  }
}
