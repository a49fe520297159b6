package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.shards.controller.BalanceRules;
import dev.troupe.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class Lab4AControllerTest extends StoreScene {

  private static void assertBalanced(ShardConfiguration now, String... groups) {
    assertThat(now.groups()).containsExactlyInAnyOrder(groups).containsAll(now.owners());
    assertThat(now.groups())
        .map(now::shardsOf)
        .isSubsetOf(Shards.COUNT / groups.length, Shards.COUNT / groups.length + 1);
  }

  @Test
  void basicLeaveJoinAndMultiGroup() {
    assertBalanced(query(-1), "kv");
    assertBalanced(join("kv2"), "kv", "kv2");
    assertBalanced(join("kv3", "kv4", "kv5"), "kv", "kv2", "kv3", "kv4", "kv5");
    assertBalanced(leave("kv", "kv4"), "kv2", "kv3", "kv5");
    assertThat(join("kv2").number()).as("a repeat makes no configuration").isEqualTo(3);
  }

  @Test
  void historicalQueriesAndTheSameConfigurationAfterTheLeaderDies() {
    List<ShardConfiguration> all = List.of(ShardConfiguration.FIRST, join("kv2"), leave("kv"));
    for (SimNode down : sim.nodes()) {
      down.crash();
      all.forEach(old -> assertThat(query(old.number())).isEqualTo(old));
      assertThat(query(99)).isEqualTo(all.get(2));
      down.restart();
    }
  }

  @Test
  void moveAndRebalance() {
    join("kv2");
    assertThat(admin(it -> it.move(0, "kv2")).owners()).startsWith("kv2", "kv");
    assertBalanced(admin(ShardAdmin::rebalance), "kv", "kv2");
  }

  @Test
  void concurrentLeaveJoin() {
    join("kv2");
    pass(500);
    IntStream.rangeClosed(3, 12)
        .mapToObj(
            i ->
                world.admin(
                    node(),
                    it ->
                        it.join(List.of("kv" + i), StoreWorld.NODES)
                            .thenCompose(in -> it.leave(List.of(i > 4 ? "kv" + i : "kv2")))))
        .toList()
        .forEach(world::await);
    assertBalanced(query(-1), "kv", "kv3", "kv4");
  }

  /** No balanced outcome lets a group keep more than its share, or more groups the larger share. */
  @Test
  void minimalTransfers() {
    Random random = new Random(1);
    List<String> owners = new ArrayList<>(ShardConfiguration.FIRST.owners());
    for (int round = 0; round < 500; round++) {
      List<String> groups =
          random.ints(1 + random.nextInt(20), 1, 17).distinct().mapToObj(Shards::group).toList();
      owners.set(random.nextInt(Shards.COUNT), groups.get(0));
      List<String> next = BalanceRules.balance(owners, groups);
      int share = Shards.COUNT / groups.size();
      int[] had = groups.stream().mapToInt(group -> Collections.frequency(owners, group)).toArray();
      long mostKept =
          IntStream.of(had).map(count -> Math.min(count, share)).sum()
              + Math.min(
                  Shards.COUNT % groups.size(),
                  IntStream.of(had).filter(count -> count > share).count());
      assertThat(
              IntStream.range(0, Shards.COUNT)
                  .filter(i -> owners.get(i).equals(next.get(i)))
                  .count())
          .isEqualTo(mostKept);
      assertBalanced(new ShardConfiguration(round, groups, next), groups.toArray(String[]::new));
      Collections.copy(owners, next);
    }
  }

  @Test
  void whatCannotBeIsRefusedAndLeavesTheStorePlain() {
    Map<String, Function<ShardAdmin, CompletionStage<ShardConfiguration>>> wrong =
        Map.of(
            "is no group", it -> it.join(List.of("masters"), StoreWorld.NODES),
            "the last group", it -> it.leave(List.of("kv")),
            "no shard 64", it -> it.move(64, "kv"),
            "only the groups [kv]", it -> it.move(1, "kv2"));
    new TreeMap<>(wrong)
        .forEach(
            (words, request) ->
                assertThatThrownBy(() -> world.await(world.admin("n1", request)))
                    .hasMessageContaining(words));
    assertThat(world.watch.machine("n1", Shards.CONTROLLER)).isNull();
  }

  private ShardConfiguration query(int number) {
    return admin(it -> it.query(number));
  }
}
