package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Health;
import dev.troupe.tx.sim.World;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What the scripted tests of a spread store share: three voters and four further nodes. */
abstract class SpreadScene extends StoreScene {
  SpreadScene(String settings) {
    super(List.of("w1", "w2", "w3", "w4"), settings);
  }

  Hosting await(Predicate<Hosting> wanted) {
    return world.until("the record is so", () -> world.admin(node(), ShardAdmin::hosting), wanted);
  }

  void spread() {
    admin(it -> it.spread(3, StoreWorld.NODES));
    await(now -> now.nodes().values().stream().filter(it -> it.health() == Health.UP).count() == 7);
  }

  /** Gives kv2 to w1, w2 and w3, with enough writes for a snapshot. */
  void spreadAndGrow() {
    pass(2_000);
    spread();
    appendToAll();
    join("kv2");
    assertThat(world.awaitMoves().groups().get("kv2").wanted()).containsExactly("w1", "w2", "w3");
    call("w4", KvOp.SET, LAST + "-large", "x".repeat(10_000));
  }

  void retire(String node) {
    world.until("it retires", () -> world.admin(node(), it -> it.retire(node)), List::isEmpty);
  }

  void keep(String node) {
    admin(it -> it.keep(node).thenApply(kept -> true));
  }

  Set<String> members() {
    return world.watch.hosting.members("kv2").members().keySet();
  }

  void awaitEmpty(String node) {
    sim.runUntil(node + " keeps nothing", () -> world.isEmpty(node), World.LIMIT);
  }
}
