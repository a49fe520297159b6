package dev.troupe.frangipani.petal;

import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes on which a client calls for the map or the masters. Each call goes to a few, so that
 * many clients of many servers do not send from all to all; the caller repeats it.
 */
record Contacts(NodeWorld world, Hints hints) {
  private static final int FEW = 3;

  /** A hint may be false for ever, so one call in so many ignores them. */
  private static final int WITHOUT_HINTS = 4;

  /** All that the client's owner or the map knows. */
  List<Address> all(PetalMap map, String actor) {
    return Stream.of(
            world.nodes().get().stream(),
            map.servers().stream().map(Server::address),
            map.manager().stream())
        .flatMap(nodes -> nodes)
        .map(node -> node.of(actor))
        .distinct()
        .toList();
  }

  List<Address> few(PetalMap map, String actor) {
    List<Address> all = all(map, actor);
    List<Address> chosen = new ArrayList<>(all);
    if (chosen.removeIf(node -> hints.suspects(node.node()))
        && (chosen.isEmpty() || world.random().nextInt(WITHOUT_HINTS) == 0)) {
      chosen = new ArrayList<>(all);
    }
    while (chosen.size() > FEW) {
      chosen.remove(world.random().nextInt(chosen.size()));
    }
    return chosen;
  }

  /** Where the masters are likely to be, and a few others in case they are not. */
  List<Address> masters(PetalMap map, String actor) {
    return Stream.of(hints.masters().stream(), map.manager().stream(), few(map, actor).stream())
        .flatMap(nodes -> nodes)
        .map(node -> node.of(actor))
        .distinct()
        .toList();
  }
}
