package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import org.apache.pekko.annotation.InternalApi;

/**
 * A Petal server in the map.
 *
 * @param disk drawn when its folder was made: a node with an empty disk is another server
 * @param incarnation drawn at each start. A server adopts only maps that name its incarnation, so
 *     it never returns to an epoch that it has left. A server that is down has no incarnation, and
 *     here stands the last epoch in which it was up, since this stored record cannot grow
 */
@InternalApi
public record Server(long disk, long incarnation, Address address, boolean up)
    implements KryoMessage {
  public Server down(long lastEpoch) {
    return new Server(disk, lastEpoch, address, false);
  }
}
