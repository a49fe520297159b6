package dev.troupe.shards;

import dev.troupe.raft.Configuration;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;

/** Spreads the store sooner or later, and then retires nodes and takes them back. */
final class SpreadOperator {
  static final List<String> FURTHER_NODES = List.of("w1", "w2", "w3");

  private final StoreWorld world;
  private final Sim sim;
  private boolean spread;

  SpreadOperator(StoreWorld world) {
    this.world = world;
    this.sim = world.sim;
  }

  void step() {
    String at = sim.anyNode().name();
    String node = sim.anyNode().name();
    int choice = sim.random().nextInt(20);
    if (!spread || choice == 0) {
      int copies = spread ? sim.random().nextInt(3, 5) : 3;
      world.admin(at, admin -> admin.spread(copies, StoreWorld.NODES)).thenRun(() -> spread = true);
    } else if (choice < 9) {
      world.admin(at, admin -> admin.retire(node));
    } else {
      world.admin(at, admin -> admin.keep(node));
    }
  }

  /** In the quiet end one node retires; all groups then have three others, and it has nothing. */
  void settle() {
    sim.runFor(Duration.ofSeconds(1)); // the operator's last requests may come late
    world.until(
        "the store spreads",
        () -> world.admin("n1", admin -> admin.spread(3, StoreWorld.NODES)),
        any -> true);
    world.until(
        "all nodes are heard",
        () -> world.admin("n2", ShardAdmin::hosting),
        now ->
            now.nodes().values().stream().filter(it -> it.health() == Hosting.Health.UP).count()
                == sim.nodes().size());
    for (SimNode node : sim.nodes()) {
      world.until(
          "a node is kept",
          () -> world.admin("n3", admin -> admin.keep(node.name()).thenApply(kept -> true)),
          any -> true);
    }
    String leaving = FURTHER_NODES.get(sim.random().nextInt(FURTHER_NODES.size()));
    world.until(
        "a node retires", () -> world.admin("n1", admin -> admin.retire(leaving)), List::isEmpty);
    Hosting end = world.awaitMoves();
    end.groups()
        .forEach(
            (group, members) ->
                world.require(members.wanted().size() == 3, "a group has three members", members));
    sim.runUntil(
        "the groups have the members of their orders",
        () ->
            end.groups().keySet().stream()
                .allMatch(
                    group ->
                        world
                            .watch
                            .hosting
                            .members(group)
                            .equals(Configuration.of(end.wanted(group)))),
        StoreWorld.LIMIT);
    sim.runUntil("a retired node keeps nothing", () -> world.isEmpty(leaving), StoreWorld.LIMIT);
  }
}
