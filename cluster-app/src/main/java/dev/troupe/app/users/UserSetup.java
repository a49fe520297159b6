package dev.troupe.app.users;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The surroundings of a node's actor for the users; a simulation hands in its own.
 *
 * @param network sends to that actor on any node
 * @param ports takes the list for logins, or nothing while no client may be served
 * @param seed the first list of a new group; blank without a seed file
 * @param expectsGroup the node's files show that the cluster has users, whatever its journal says
 */
record UserSetup(
    UserHost host,
    BiConsumer<String, UserProtocol> network,
    Consumer<Optional<UserList>> ports,
    RandomGenerator random,
    UserList seed,
    boolean expectsGroup,
    String journalPlugin,
    String snapshotPlugin) {

  void send(String address, UserProtocol message) {
    network.accept(address, message);
  }

  /** A number that no earlier incarnation of any node has used, with space to count on. */
  long drawId() {
    return random.nextLong(UserList.FIRST_DRAWN_ID, Long.MAX_VALUE / 2);
  }
}
