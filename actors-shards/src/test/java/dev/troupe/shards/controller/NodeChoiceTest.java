package dev.troupe.shards.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.shards.Placement;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.Shards;
import dev.troupe.shards.Wire;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Health;
import dev.troupe.shards.protocol.Hosting.Members;
import dev.troupe.shards.protocol.Hosting.Node;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Carried;
import dev.troupe.shards.protocol.ShardMessage.Done;
import dev.troupe.shards.protocol.ShardMessage.GetHosting;
import dev.troupe.shards.protocol.ShardMessage.GetPlacement;
import dev.troupe.shards.protocol.ShardMessage.Hosted;
import dev.troupe.shards.protocol.ShardMessage.Join;
import dev.troupe.shards.protocol.ShardMessage.Observed;
import dev.troupe.shards.protocol.ShardMessage.Placed;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Retire;
import dev.troupe.shards.protocol.ShardMessage.Spread;
import dev.troupe.shards.protocol.ShardMessage.TakeOrder;
import dev.troupe.shards.protocol.ShardMessage.Transferred;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The controller's orders, with groups that carry them out at once. */
class NodeChoiceTest {
  private final ShardController controller = new ShardController(state -> {});
  private final Map<String, String> voters = new TreeMap<>(Map.of("n1", "", "n2", "", "n3", ""));
  private int moves;

  private Hosting hosting() {
    return ((Hosted) controller.run(new GetHosting())).hosting();
  }

  private Placement placement() {
    return ((Placed) controller.run(new GetPlacement())).placement();
  }

  private Members members(String group) {
    return hosting().groups().get(group);
  }

  private void observe(Health health, List<String> names) {
    Map<String, Node> nodes = new TreeMap<>();
    names.forEach(
        name -> nodes.put(name, new Node("", voters.containsKey(name), true, health, false)));
    controller.run(new Observed(nodes));
  }

  private static List<String> workers(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> "w" + number).toList();
  }

  private void spread(int workers) {
    controller.run(new Spread(3, voters));
    observe(Health.UP, List.copyOf(voters.keySet()));
    observe(Health.UP, workers(workers));
  }

  private ShardMessage join(int groups) {
    return controller.run(
        new Join(IntStream.rangeClosed(2, groups).mapToObj(Shards::group).toList(), voters));
  }

  private void settle() {
    while (!placement().transfers().isEmpty()) {
      assertThat(controller.run(new Transferred(placement().transfers().get(0))))
          .isEqualTo(new Done());
    }
    while (!hosting().moving().isEmpty()) {
      String group = hosting().moving().get(0);
      Members before = members(group);
      controller.run(new TakeOrder(group, 1));
      controller.run(new Carried(group, before.order(), 1, 1));
      moves += before.order() > 1 ? 1 : 0;
      assertThat(moves).isLessThan(200);
    }
  }

  private List<Integer> loads() {
    ShardConfiguration shards = placement().latest();
    return hosting().nodes().keySet().stream()
        .map(
            node ->
                hosting().groupsOn(node).stream().mapToInt(shards::shardsOf).sum()
                    + (voters.containsKey(node) ? shards.shardsOf("kv") : 0))
        .toList();
  }

  @Test
  void newGroupsGoToTheEmptiestNodesAndStayThere() {
    spread(9);
    join(4);
    settle();
    assertThat(loads()).hasSize(12).containsOnly(16);
    observe(Health.UP, workers(10));
    settle();
    assertThat(moves).isZero();
  }

  @Test
  void theGroupsOfThreeVotersFillNineNewNodesWithOneMoveEach() {
    join(4);
    spread(9);
    settle();
    assertThat(loads()).hasSize(12).containsOnly(16);
    assertThat(moves).isEqualTo(9);
  }

  @Test
  void onlyASpreadStoreTakesMoreThanSixteenGroups() {
    assertThat(join(17)).isInstanceOf(Rejected.class);
    spread(21);
    join(64);
    settle();
    assertThat(loads()).hasSize(24).containsOnly(8);
  }

  @Test
  void theGroupsOfFiveVotersShrinkToThree() {
    voters.putAll(Map.of("n4", "", "n5", ""));
    join(6);
    spread(0);
    settle();
    assertThat(hosting().groups().values()).allMatch(members -> members.wanted().size() == 3);
    assertThat(loads()).allMatch(load -> load >= 41 && load <= 44);
  }

  @Test
  void aGroupWaitsForASpareNodeThatIsDownAndShrinksOnlyWithoutOne() {
    spread(1);
    join(2);
    settle();
    Set<String> first = members("kv2").wanted();
    assertThat(first).containsExactly("n1", "n2", "w1");
    observe(Health.DOWN, List.of("n3"));
    controller.run(new Retire("w1", true));
    assertThat(members("kv2").wanted()).isEqualTo(first);
    observe(Health.LOST, List.of("n3"));
    assertThat(members("kv2").wanted()).containsExactly("n1", "n2");
  }

  @Test
  void aNodeThatStopsHoldingKeysKeepsItsMemberUntilAnotherCanTakeIt() {
    join(2);
    spread(1);
    settle();
    Map<String, Node> unwilling = new TreeMap<>();
    voters
        .keySet()
        .forEach(name -> unwilling.put(name, new Node("", true, false, Health.UP, false)));
    controller.run(new Observed(unwilling));
    settle();
    assertThat(members("kv2").possible()).hasSize(3).contains("w1");
    observe(Health.UP, workers(3));
    settle();
    assertThat(members("kv2").possible()).containsExactly("w1", "w2", "w3");
  }

  @Test
  void aNodeThatLosesItsVoteRetires() {
    join(2);
    spread(0);
    settle();
    voters.remove("n3");
    voters.put("n4", "");
    observe(Health.UP, List.of("n3", "n4"));
    settle();
    assertThat(members("kv2").possible()).containsExactly("n1", "n2", "n4");
  }

  @Test
  void aLeaderWhoseSuccessorHasTakenAnOrderEndsNone() {
    spread(4);
    join(2);
    settle();
    controller.run(new Retire("w1", true));
    controller.run(new TakeOrder("kv2", 2));
    controller.run(new Retire("w4", true));
    controller.run(new TakeOrder("kv2", 1));
    controller.run(new Carried("kv2", members("kv2").order(), 1, 9));
    assertThat(hosting().groupsOn("w4")).containsExactly("kv2");
  }

  @Test
  void aSnapshotHasItsOldFormUntilTheStoreIsSpread() throws IOException {
    join(2);
    assertThat(Wire.read(Object.class, snapshot())).isInstanceOf(ShardController.Saved.class);
    spread(3);
    ShardController restored = new ShardController(state -> {});
    restored.restore(new ByteArrayInputStream(snapshot()));
    assertThat(restored.run(new GetHosting())).isEqualTo(new Hosted(hosting()));
  }

  private byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    controller.capture().writeTo(out);
    return out.toByteArray();
  }
}
