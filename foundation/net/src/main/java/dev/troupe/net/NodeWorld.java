package dev.troupe.net;

import dev.troupe.kryo.KryoMessage;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * All that a participant knows of the outside; a simulation hands in its own.
 *
 * @param nodes the processes where its partners may be; the actors' names in them do not count
 */
public record NodeWorld(
    Network network, NodeClock clock, RandomGenerator random, Supplier<List<Address>> nodes) {
  /** With the machine's own clocks and chance. */
  public static NodeWorld real(Network network, Supplier<List<Address>> nodes) {
    return new NodeWorld(network, NodeClock.system(), new SecureRandom(), nodes);
  }

  /** Reaches an actor that runs on one of the nodes, whichever that is. */
  public void broadcast(String actor, KryoMessage message) {
    nodes.get().forEach(node -> network.send(node.of(actor), message));
  }
}
