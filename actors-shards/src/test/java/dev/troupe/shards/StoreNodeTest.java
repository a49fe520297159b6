package dev.troupe.shards;

import static dev.troupe.testing.TimeFactor.dilated;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import dev.troupe.shards.node.StoreHost;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.params.SetParams;

/** Jedis at voters, and at nodes that forward. */
@Timeout(240)
@Tag("slow")
@Tag("cluster")
class StoreNodeTest {
  private static final Duration LIMIT = dilated(ofSeconds(60));
  private static final String PATIENT =
      """
      troupe.redis.request-timeout = 60s
      troupe.raft.client.request-timeout = 60s
      troupe.shards.transfer-pause = 1ms
      """;
  private static final String SWAP =
      """
      local a = redis.call('get', KEYS[1])
      redis.call('set', KEYS[1], redis.call('get', KEYS[2]))
      return redis.call('set', KEYS[2], a)
      """;

  private final List<Jedis> clients = new ArrayList<>();
  private TroupeCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
    clients.forEach(Jedis::close);
  }

  private StoreNode store(String node) {
    return cluster.on(node, StoreNode::get);
  }

  private Jedis client(String node) {
    int port = store(node).whenReady(LIMIT).toCompletableFuture().join().port();
    clients.add(new Jedis("127.0.0.1", port, 90_000));
    return clients.get(clients.size() - 1);
  }

  private <T> T await(Callable<T> holds) {
    return Await.success(LIMIT, holds);
  }

  private String leader() {
    return await(() -> store("w1").client().leader("kv").orElseThrow());
  }

  /** Counts "a" and "b" up in pipelines while the fault happens; each reply is the next number. */
  private void countThrough(Jedis client, Runnable fault) {
    AtomicLong count = new AtomicLong(client.incrBy("a", 0));
    AtomicBoolean over = new AtomicBoolean();
    var counting =
        CompletableFuture.runAsync(
            () -> {
              for (boolean last = false; !last; ) {
                last = over.get();
                countOn(client, count);
              }
            },
            task -> new Thread(task).start());
    long before = count.get();
    await(() -> assertThat(count.get() > before || counting.isDone()).isTrue());
    fault.run();
    over.set(true);
    counting.join();
    assertThat(client.mget("a", "b")).containsOnly(count.toString());
  }

  private static void countOn(Jedis client, AtomicLong count) {
    List<Response<Long>> replies = new ArrayList<>();
    try (Pipeline pipeline = client.pipelined()) {
      for (int i = 0; i < 100; i++) {
        replies.add(pipeline.incr(i % 2 == 0 ? "a" : "b"));
      }
    }
    for (int i = 0; i < replies.size(); i++) {
      assertThat(replies.get(i).get()).isEqualTo(count.get() + i / 2 + 1);
    }
    count.addAndGet(50);
  }

  /** A read of a key that is due waits for its removal, while the reads behind it could run. */
  private static void assertReadsInOrder(Jedis reader, Jedis writer) {
    writer.set("version", "0");
    var writing =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 240; i++) {
                if (i % 3 == 0) {
                  writer.set("due", "x", SetParams.setParams().px(1));
                }
                writer.incr("version");
              }
            },
            task -> new Thread(task).start());
    while (!writing.isDone()) {
      List<Response<List<String>>> replies = new ArrayList<>();
      try (Pipeline pipeline = reader.pipelined()) {
        for (int i = 0; i < 6; i++) {
          replies.add(pipeline.mget("version", i % 2 == 0 ? "due" : "none"));
        }
      }
      assertThat(replies.stream().map(reply -> Long.valueOf(reply.get().get(0))).toList())
          .isSorted();
    }
    writing.join();
    writer.del("version", "due");
  }

  private void awaitLeaderAsMaster(int sentinelPort) {
    await(
        () -> {
          try (Jedis sentinel = new Jedis("127.0.0.1", sentinelPort)) {
            return assertThat(sentinel.sentinelGetMasterAddrByName("mymaster"))
                .containsExactly("127.0.0.1", String.valueOf(store(leader()).port()));
          }
        });
  }

  private static void assertAtomic(Jedis client) {
    client.watch("{a}x");
    Transaction both = client.multi();
    both.set("{a}x", "1");
    both.set("{b}y", "2");
    assertThat(both.exec()).containsExactly("OK", "OK");
    client.eval(SWAP, 2, "{a}x", "{b}y");
    assertThat(client.mget("{a}x", "{b}y")).containsExactly("2", "1");
  }

  @Test
  void commandsRunOnceAndInOrderThroughCrashesOfLeadersWithOneGroupAndWithTwo() throws IOException {
    cluster = TroupeCluster.ofVoters(3).workers(1).config(PATIENT).with(StoreNode::get).start();
    Jedis forwarded = client("w1");
    assertAtomic(forwarded);
    client("w1").sendCommand(Protocol.Command.SUBSCRIBE, "news");
    Jedis voter = client("n1");
    await(() -> assertThat(voter.pubsubNumSub("news")).containsEntry("news", 1L));
    assertReadsInOrder(forwarded, voter);
    String first = leader();
    int sentinel = store("w1").listenAsSentinel(0);
    awaitLeaderAsMaster(sentinel);
    countThrough(forwarded, () -> cluster.crash(first));
    awaitLeaderAsMaster(sentinel);
    assertAtomic(client(leader()));
    cluster.restart(first);
    assertThat(client(first).get("a")).isEqualTo(forwarded.get("a"));

    countThrough(forwarded, () -> store("w1").join(List.of("kv2")).toCompletableFuture().join());
    ShardedStore sharded = store("w1").client();
    await(() -> assertThat(sharded.placement().latest().groups()).hasSize(2));
    await(() -> assertThat(sharded.placement().transfers()).isEqualTo(List.of()));
    assertThat(sharded.owner(Shards.of(new byte[] {'a'})))
        .isNotEqualTo(sharded.owner(Shards.of(new byte[] {'b'})));
    assertReadsInOrder(forwarded, client("n1"));
    String second = await(() -> sharded.leader("kv2").orElseThrow());
    countThrough(forwarded, () -> cluster.crash(second));
    assertAtomic(forwarded);

    String count = forwarded.get("a");
    cluster.restart(second);
    cluster.restart("w1");
    assertThat(client("w1").mget("a", "b")).containsOnly(count);
    assertThat(client(second).dbSize()).isEqualTo(4);
  }

  @Test
  void aNodeThatForwardsKeepsTheVotersLimitAndTellsOfALostMajority() {
    cluster =
        TroupeCluster.ofVoters(2)
            .workers(2)
            .config(PATIENT + "troupe.raft.read.at = member")
            .configOfNode(
                node ->
                    switch (node) {
                      case "n2" -> "troupe.kv.max-bytes = 1 MiB";
                      case "w2" -> "troupe.redis.request-timeout = 200ms";
                      default -> "";
                    })
            .with(StoreNode::get)
            .start();
    Jedis forwarded = client("w1");
    Jedis hasty = client("w2");
    String large = "v".repeat(600_000);
    forwarded.mset("one", large, "two", large);
    assertThat(forwarded.mget("one", "two", "one", "two")).containsOnly(large);
    await(() -> assertThatThrownBy(() -> forwarded.set("three", "")).hasMessageStartingWith("OOM"));
    assertThat(forwarded.del("one", "two")).isEqualTo(2);

    cluster.crash(leader().equals("n1") ? "n2" : "n1");
    await(() -> assertThat(store("w2").problem()).contains("no leader known"));
    assertThatThrownBy(() -> hasty.del("three"))
        .hasMessage("CLUSTERDOWN no leader was found in time; not executed");
    assertThat(store("w2").whenReady(Duration.ZERO))
        .failsWithin(LIMIT)
        .withThrowableThat()
        .withMessageContaining("no leader known");
  }

  @Test
  void aNodeThatForwardsFollowsTheStoreToVotersThatItWasNeverTold() {
    cluster = TroupeCluster.ofVoters(1).workers(3).config(PATIENT).start();
    Raft old = Raft.get(cluster.system("n1"));
    store("n1");
    Jedis forwarded = client("w1");
    var joining = new Joining(ClusterNode.get(cluster.system("w2")));
    StoreNode.start(cluster.system("w2"), joining);
    Map<String, String> voters = Map.of("w2", joining.addresses().get("w2"));

    countThrough(
        forwarded,
        () ->
            assertThat(old.changeMembers("kv", voters, Map.of(), LIMIT))
                .succeedsWithin(LIMIT)
                .isInstanceOf(GroupAdmin.Done.class));
    cluster.crash("n1");
    assertAtomic(forwarded);
    assertAtomic(client("w3")); // it knows only n1 from its settings
  }

  @Test
  void aSettingLeavesThePortOut() {
    cluster = TroupeCluster.ofVoters(1).config("troupe.cluster.redis.listen = off").start();
    assertThat(store("n1").whenReady(LIMIT)).succeedsWithin(LIMIT);
    assertThatThrownBy(store("n1")::port).hasMessageContaining("not open");
  }

  /** A further voter, which waits to be added. */
  private record Joining(ClusterNode node) implements StoreHost {
    @Override
    public SortedMap<String, String> firstVoters() {
      SortedMap<String, String> all = new TreeMap<>(node.settings().voters());
      all.put(node.name(), node.system().address().toString());
      return all;
    }

    @Override
    public SortedMap<String, String> addresses() {
      return firstVoters();
    }

    @Override
    public boolean joins() {
      return true;
    }
  }
}
