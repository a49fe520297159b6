package dev.troupe.net.sim;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimPath;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The simulated network and the clocks of one incarnation of a simulated node. All messages take
 * one path, as on the data lane, unless the run has {@link TwoPaths}.
 *
 * @param world what the simulation gives the node
 */
public record SimulatedNetwork(SimNodeContext world) implements Network, NodeClock {

  /** How an actor of a simulated node is reached. */
  public static Address address(String node, String actor) {
    return new Address(node, "", 0, actor);
  }

  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    world
        .network()
        .register(
            actor,
            message -> {
              if (type.isInstance(message)) {
                receiver.tell(type.cast(message));
              }
            });
    return address(world.nodeName(), actor);
  }

  @Override
  public void unregister(String actor) {
    world.network().unregister(actor);
  }

  @Override
  public void send(Address to, KryoMessage message) {
    SimPath path = Bulk.is(message) ? TwoPaths.LANE : TwoPaths.REMOTING;
    world.network().send(to.node(), to.actor(), message, path);
  }

  @Override
  public long monotonicNanos() {
    return world.monotonicNanos().getAsLong();
  }

  @Override
  public long wallMillis() {
    return world.wallMillis().getAsLong();
  }
}
