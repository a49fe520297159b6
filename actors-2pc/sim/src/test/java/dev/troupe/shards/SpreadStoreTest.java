package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.shards.protocol.Hosting.Health;
import dev.troupe.shards.protocol.ShardMessage.Carried;
import dev.troupe.shards.protocol.ShardMessage.TakeOrder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups on three of seven nodes. The world's invariants judge each step. */
class SpreadStoreTest extends SpreadScene {
  SpreadStoreTest() {
    super("");
  }

  @Test
  void aRetiredNodeKeepsNothingAndCanTakeTheGroupAgain() {
    spreadAndGrow();
    assertThat(world.isEmpty("w4")).isTrue();
    assertThat(world.isEmpty("w1")).isFalse();
    retire("w1");
    assertThat(members()).containsExactly("w2", "w3", "w4");
    awaitEmpty("w1");
    assertThat(call("w1", KvOp.GET, LAST)).isEqualTo(expected.get(LAST));
    keep("w1");
    retire("w2");
    assertThat(members()).containsExactly("w1", "w3", "w4");
    restartAll();
    checkAll();
    pass(500);
    assertThat(stateOf("w1", "kv2")).isEqualTo(stateOf("w3", "kv2"));
  }

  @Test
  void oldNewsOfARemovalErasesNoMemberThoughItHearsNoLeader() {
    spreadAndGrow();
    List.of("w2", "w3").forEach(node -> sim.node(node).crash());
    pass(2_000);
    var member = world.movables.get("w1").get("kv2");
    member.erase(1, 0);
    pass(1_000);
    assertThat(member.hasErased()).isFalse();
    assertThat(world.isEmpty("w1")).isFalse();
  }

  @Test
  @Tag("slow")
  void theGroupsOfAnOlderStoreLeaveTheVoters() {
    pass(2_000);
    grow("kv2");
    spread();
    await(now -> now.groupsOn("n1").isEmpty() && now.groupsOn("n2").isEmpty());
    await(now -> now.groupsOn("n3").isEmpty());
    assertThat(members()).containsExactly("w1", "w2", "w3");
    pass(2_000);
    // The erased founders must not found the group again while they hear nobody else.
    List.of("w1", "w2", "w3").forEach(node -> sim.node(node).crash());
    List.of("n1", "n2", "n3").forEach(node -> sim.node(node).crash());
    List.of("n1", "n2", "n3").forEach(node -> sim.node(node).restart());
    pass(4_000);
    assertThat(served()).contains(FIRST).doesNotContain(LAST);
    restartAll();
    checkAll();
  }

  @Test
  @Tag("slow")
  void aNodeThatStaysAwayIsReplacedAndErasesItsMemberWhenItReturns() {
    spreadAndGrow();
    sim.node("w2").crash();
    await(now -> now.nodes().get("w2").health() == Health.DOWN);
    assertThat(members()).contains("w2");
    await(now -> now.groupsOn("w2").isEmpty());
    assertThat(members()).containsExactly("w1", "w3", "w4");
    sim.node("w2").restart();
    awaitEmpty("w2");
    pass(1_000);
    assertThat(call("w2", KvOp.GET, LAST)).isEqualTo(expected.get(LAST));
  }

  @Test
  @Tag("slow")
  void aMoveToANodeThatDiesGoesToAnother() {
    spreadAndGrow();
    sim.node("w4").crash();
    retire("w1");
    assertThat(members()).containsExactly("n1", "w2", "w3");
    checkAll();
  }

  @Test
  @Tag("slow")
  void aMemberWithANewDiskIsFilledAgain() {
    spreadAndGrow();
    sim.node("w3").crash();
    world.replaceDisk("w3");
    sim.node("w3").restart();
    pass(4_000);
    sim.node("w1").crash();
    checkAll();
    appendToAll();
  }

  @Test
  @Tag("slow")
  void aLateReportOfAnEarlierOrderReleasesNoNode() {
    spreadAndGrow();
    Asked report = hold(Carried.class, () -> world.admin("n1", it -> it.retire("w1")));
    world.onAsked =
        asked -> {
          if (!(asked.request() instanceof TakeOrder)) {
            asked.send();
          }
        };
    admin(it -> it.retire("w4"));
    release(report);
    pass(500);
    assertThat(await(any -> true).groupsOn("w4")).containsExactly("kv2");
  }

  @Test
  @Tag("slow")
  void aGroupIsNotLeftWaitingForADeadNodeThatItHasDroppedAlready() {
    spreadAndGrow();
    List.of("n1", "n2", "n3").forEach(this::retire);
    Asked report = hold(Carried.class, () -> sim.node("w1").crash());
    assertThat(members()).containsExactly("w2", "w3", "w4");
    sim.node("w4").crash();
    await(now -> now.groups().get("kv2").wanted().contains("w1"));
    release(report);
    sim.node("w4").restart();
    await(now -> now.groupsOn("w1").isEmpty());
    assertThat(members()).containsExactly("w2", "w3", "w4");
    checkAll();
  }

  @Test
  @Tag("slow")
  void aVoterThatIsRemovedWhileItLeadsAGroupHandsItOver() {
    pass(2_000);
    spread();
    List.of("w1", "w2", "w3", "w4").forEach(this::retire);
    grow("kv2", "kv3", "kv4");
    world.awaitMoves();
    pass(5_000);
    String leaving =
        Stream.of("kv2", "kv3", "kv4")
            .map(world.watch.hosting::leader)
            .filter(node -> !node.equals(world.watch.hosting.leader(Shards.CONTROLLER)))
            .findFirst()
            .orElseThrow();
    world.onAsked =
        asked -> {
          if (!asked.node().equals(leaving) || !(asked.request() instanceof TakeOrder)) {
            asked.send();
          }
        };
    world.voters.remove(leaving);
    await(now -> now.groupsOn(leaving).isEmpty());
    checkAll();
  }

  @Test
  void aNewGroupNeedsEnoughNodes() {
    pass(2_000);
    spread();
    List.of("n1", "n2", "n3", "w1", "w2").forEach(this::retire);
    assertThatThrownBy(
            () -> world.await(world.admin("w1", it -> it.join(List.of("kv64"), StoreWorld.NODES))))
        .hasMessageEndingWith("needs 3 nodes that are up and hold keys, and the store has 2");
  }
}
