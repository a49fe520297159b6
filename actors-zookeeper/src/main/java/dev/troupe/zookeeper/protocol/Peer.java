package dev.troupe.zookeeper.protocol;

import dev.troupe.net.users.Login;
import java.util.List;
import java.util.Optional;

/**
 * The client's end of one connection: a socket, or a simulated one. It delivers in order, or
 * breaks. No method blocks. The peer bounds the requests that it has sent and that have no reply
 * yet.
 */
public interface Peer {
  /** Sends replies. The list belongs to the peer from then on. */
  void send(List<Reply> replies);

  /** Ends the connection behind the replies that were sent. */
  void close();

  /** Host and port, for operators. */
  String address();

  /** The user of the cluster's list that the port has logged in. */
  default Optional<Login> user() {
    return Optional.empty();
  }
}
