package dev.troupe.net;

import dev.troupe.kryo.KryoMessage;

/**
 * Where an actor is reached through a {@link Network}.
 *
 * @param node the name of its process: a node's own, or one that a client has drawn for itself
 * @param host where that process takes connections; empty in a simulation
 * @param port the same; 0 for a process that takes none, and is answered over its own connections
 * @param actor the name under which the actor was registered there
 */
public record Address(String node, String host, int port, String actor) implements KryoMessage {

  private static final int MAX_CHARACTERS = 255;

  /** Addresses come from others, too: what cannot be one is refused. */
  public Address {
    if (node.length() > MAX_CHARACTERS
        || host.length() > MAX_CHARACTERS
        || actor.length() > MAX_CHARACTERS
        || port < 0
        || port > 65535) {
      throw new IllegalArgumentException("no address: a name or the port is too large");
    }
  }

  /** Another actor of the same process. */
  public Address of(String otherActor) {
    return new Address(node, host, port, otherActor);
  }

  @Override
  public String toString() {
    return port == 0 ? actor + "@" + node : actor + "@" + node + "(" + host + ":" + port + ")";
  }
}
