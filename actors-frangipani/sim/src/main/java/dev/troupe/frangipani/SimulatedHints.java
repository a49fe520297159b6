package dev.troupe.frangipani;

import dev.troupe.frangipani.petal.Hints;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What each node hears of the others. A view is late until it is renewed, and may be false. */
final class SimulatedHints {
  private record View(Set<String> suspected, String masters) {}

  private final FrangipaniWorld world;
  private final Map<String, View> views = new HashMap<>();

  SimulatedHints(FrangipaniWorld world) {
    this.world = world;
  }

  Hints at(String observer) {
    return new Hints() {
      @Override
      public boolean suspects(String node) {
        return views.containsKey(observer) && views.get(observer).suspected().contains(node);
      }

      @Override
      public Optional<Address> masters() {
        return Optional.ofNullable(views.get(observer))
            .map(view -> SimulatedNetwork.address(view.masters(), ""));
      }
    };
  }

  /** Renews the view of one node. Each third view is false, and lasts as long as a true one. */
  void renewOne() {
    Sim sim = world.sim;
    List<SimNode> nodes = List.copyOf(sim.nodes());
    boolean lies = sim.random().nextInt(3) == 0;
    Set<String> suspected =
        nodes.stream()
            .filter(node -> lies ? sim.random().nextBoolean() : !node.isUp())
            .map(SimNode::name)
            .collect(Collectors.toSet());
    String masters = lies ? "n" + sim.random().nextInt(1, 4) : world.watch.lockNode();
    views.put(nodes.get(sim.random().nextInt(nodes.size())).name(), new View(suspected, masters));
    world.watch.count(lies ? "false hints" : "true hints");
  }

  /** All nodes suspect these and no others, from now on. */
  void suspect(String... nodes) {
    View view = new View(Set.of(nodes), world.watch.lockNode());
    world.sim.nodes().forEach(node -> views.put(node.name(), view));
  }
}
