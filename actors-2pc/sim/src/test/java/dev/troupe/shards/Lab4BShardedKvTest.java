package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.command;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.shards.protocol.ShardMessage.Activate;
import dev.troupe.shards.protocol.ShardMessage.Delete;
import dev.troupe.shards.protocol.ShardMessage.Freeze;
import dev.troupe.shards.protocol.ShardMessage.Install;
import dev.troupe.shards.protocol.ShardMessage.Transferred;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Register;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Lab4BShardedKvTest extends StoreScene {

  @Test
  void staticShardsAndProgressShutdown() {
    grow("kv2");
    world.down.add("kv2");
    assertThat(served()).isEqualTo(KEYS.subList(0, 5));
    world.down.clear();
    checkAll();
  }

  @Test
  void joinLeave() {
    grow("kv2");
    leave("kv");
    appendToAll();
    world.awaitTransfers();
    world.down.add("kv");
    assertThat(served()).isEqualTo(KEYS);
  }

  @Test
  void snapshotAndChallenge1Delete() {
    IntStream.range(0, 30).forEach(i -> expected.put("large" + i, "x".repeat(1_000)));
    expected.forEach((key, value) -> call("n1", KvOp.SET, key, value));
    grow("kv2", "kv3");
    restartAll();
    checkAll();
    assertMembersAgree();
    assertThat(sim.node("n1").files().list()).anyMatch(file -> file.matches("kv2.*snapshot"));
    assertThat(Stream.of("kv", "kv2", "kv3").mapToInt(group -> stateOf("n1", group).length).sum())
        .isBetween(30_000, 39_000);
  }

  @Test
  void missChange() {
    grow("kv2");
    sim.node("n1").crash();
    join("kv3");
    world.awaitTransfers();
    appendToAll();
    sim.node("n1").restart();
    assertMembersAgree();
    sim.node("n2").crash();
    checkAll();
  }

  @Test
  void concurrent3AndUnreliable3() {
    clientsWorkWhileGroupsChange(10, true, "all");
  }

  @Tag("soak")
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "concurrent1, 10, false, one",
    "concurrent2, 10, false, two",
    "concurrent3, 10, false, all",
    "unreliable1, 1, true, none",
    "unreliable2, 10, true, none",
    "unreliable3, 20, true, none",
    "partitionRecovery with clients, 10, true, cut",
    "partitionRecovery without clients, 0, true, cut"
  })
  void theOtherRuns(String name, int clients, boolean unreliable, String harm) {
    clientsWorkWhileGroupsChange(clients, unreliable, harm);
  }

  private void clientsWorkWhileGroupsChange(int clients, boolean unreliable, String harm) {
    appendToAll();
    sim.network().usual(unreliable ? LinkProfile.UNRELIABLE : LinkProfile.GOOD);
    History history = new History();
    Cancellable load =
        sim.every(
            Duration.ofMillis(400),
            () ->
                IntStream.range(0, clients)
                    .forEach(i -> use(history, i % 10, sim.random().nextBoolean())));
    for (int round = 1; round <= 3; round++) {
      join("kv2", "kv3");
      move(FIRST, Shards.group(1 + round % 3));
      pass(1_000);
      if (harm.equals("cut")) {
        sim.network().isolate("n" + round);
      }
      sim.nodes().stream()
          .limit(List.of("one", "two", "all").indexOf(harm) + 1L)
          .forEach(SimNode::crash);
      pass(800);
      sim.heal();
    }
    sim.network().usual(LinkProfile.GOOD);
    leave("kv2");
    world.awaitTransfers();
    load.cancel();
    IntStream.range(0, 10).forEach(i -> world.await(use(history, i, false)));
    Linearizability.check(history, new Register());
    checkAll();
  }

  private CompletionStage<Void> use(History history, int number, boolean appends) {
    String key = KEYS.get(number) + "-shared";
    String text = " " + history.size();
    History.Operation operation =
        history.invoke(
            "c" + history.size(),
            key,
            appends ? new Register.Append(text) : new Register.Get(),
            sim.now().toNanos());
    SimNode at = sim.anyNode();
    if (!at.isUp()) {
      operation.failed(sim.now().toNanos());
    }
    return world
        .call(at.name(), appends ? command(KvOp.APPEND, key, text) : command(KvOp.GET, key))
        .thenAccept(
            reply ->
                operation.ok(
                    appends || reply[0] == '_' ? null : StoreWorld.text(reply),
                    sim.now().toNanos()))
        .whenComplete(
            (done, failure) -> {
              if (failure != null
                  && ((StoreWorld.CallFailed) failure.getCause()).why.certainlyNotExecuted()) {
                operation.failed(sim.now().toNanos());
              }
            });
  }

  @Test
  void challenge2Unaffected() {
    grow("kv2");
    world.down.add("kv");
    leave("kv");
    pass(1_500);
    append(LAST);
    assertThat(served()).isEqualTo(KEYS.subList(5, 10));
  }

  @Test
  void challenge2Partial() {
    grow("kv2", "kv3");
    world.down.add("kv");
    leave("kv", "kv2");
    world.until(
        "those of kv2 arrive",
        () -> world.admin("n1", ShardAdmin::placement),
        now -> now.transfers().size() == 22);
    world.down.add("kv2");
    append(MIDDLE);
    assertThat(served()).isEqualTo(KEYS.subList(4, 10));
  }

  @Test
  void progressJoin() {
    appendToAll();
    hold(Activate.class, () -> join("kv2"));
    Duration began = sim.now();
    IntStream.range(0, 11).forEach(i -> assertThat(served()).isEqualTo(KEYS));
    assertThat(sim.now().minus(began)).isLessThan(Duration.ofSeconds(4));
  }

  @Test
  void recoverCtrler() {
    grow("kv2");
    int round = 0;
    for (Class<?> step :
        List.of(Freeze.class, Install.class, Activate.class, Delete.class, Transferred.class)) {
      String to = Shards.group(1 + ++round % 2);
      SimNode leader = sim.node(hold(step, () -> move(FIRST, to)).node());
      leader.crash();
      assertThat(world.awaitTransfers().places().get(0).group()).isEqualTo(to);
      append(FIRST);
      leader.restart();
    }
    checkAll();
  }

  @Test
  void partitionControllerJoin() {
    appendToAll();
    Asked stale =
        hold(
            asked ->
                asked.request() instanceof Delete delete
                    && delete.transfer().shard() == shardOf(LAST),
            () -> join("kv2"));
    sim.node(stale.node()).pause();
    move(LAST, "kv");
    world.awaitTransfers();
    append(LAST);
    sim.node(stale.node()).resume();
    release(stale);
    pass(1_000);
    checkAll();
  }
}
