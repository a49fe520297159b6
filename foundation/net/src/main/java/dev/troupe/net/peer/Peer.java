package dev.troupe.net.peer;

import org.apache.pekko.annotation.InternalApi;

/** The other end of a TCP connection. */
@InternalApi
public sealed interface Peer {
  /** Another machine, or a container with a network of its own. */
  record Remote() implements Peer {}

  /** A process of this machine. */
  record Account(long uid) implements Peer {}

  /** A process of this machine that may be anybody's. */
  record Unknown(String why) implements Peer {}
}
