package dev.troupe.shards;

import static dev.troupe.testing.TimeFactor.dilated;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Twelve real nodes hold four times the keys of three, while a further one joins and one retires
 * under load.
 */
@Tag("soak")
@Timeout(600)
@Tag("cluster")
class TwelveNodesTest {
  private static final Duration LIMIT = dilated(Duration.ofMinutes(2));
  private static final String SETTINGS =
      """
      troupe.kv.max-bytes = 4 MiB
      troupe.redis.request-timeout = 60s
      troupe.raft.client.request-timeout = 60s
      troupe.raft.snapshot { log-bytes = 1 MiB, keep-bytes = 64 KiB }
      troupe.shards.transfer-pause = 1ms
      """;
  private static final int MAX_BYTES = 4 << 20;
  private static final int BATCH = 100;

  private static final List<String> TAGS =
      IntStream.range(0, Shards.COUNT)
          .mapToObj(
              shard ->
                  IntStream.iterate(1_000, tag -> tag + 1)
                      .mapToObj(Integer::toString)
                      .filter(tag -> Shards.of(tag.getBytes(UTF_8)) == shard)
                      .findFirst()
                      .orElseThrow())
          .toList();

  private final TroupeCluster cluster = TroupeCluster.ofVoters(3).workers(10).config(SETTINGS);
  private final List<Jedis> clients = new ArrayList<>();
  private final List<String> nodes = new ArrayList<>();
  private final AtomicInteger rewritten = new AtomicInteger();
  private int keys;

  @AfterEach
  void stop() {
    cluster.close();
    clients.forEach(Jedis::close);
  }

  @Test
  void twelveNodesHoldFourTimesTheKeysOfThreeWhileOneJoinsAndOneRetires() {
    cluster.start();
    add(cluster.names().subList(0, 3));
    fillUntilRefused();
    long bytesOfKey = usage("n1").bytes() / keys;
    int ofThree = (int) (MAX_BYTES / bytesOfKey / Shards.COUNT * Shards.COUNT);
    say(
        "3 nodes hold %d keys within their limit of 4 MiB each, and refuse more"
            .formatted(ofThree));

    add(cluster.names().subList(3, 12));
    done(store("n1").spread(3));
    Await.asserted(LIMIT, () -> assertThat(hosting().nodes()).hasSize(12));
    done(store("n1").join(List.of("kv2", "kv3", "kv4")));
    Await.asserted(LIMIT, () -> assertThat(done(admin().placement()).transfers()).isEmpty());
    nodes.forEach(
        node ->
            Await.asserted(LIMIT, () -> assertThat(usage(node).bytes()).isLessThan(MAX_BYTES / 2)));
    fillTo(4 * ofThree);
    say("12 nodes hold %d keys".formatted(keys));
    showNodes();

    Load load = new Load(List.of(client("w9"), client("n2"), client("w2")));
    load.awaitMore();
    add(List.of("w10"));
    Await.asserted(LIMIT, () -> assertThat(hosting().nodes()).containsKey("w10"));
    Await.asserted(LIMIT, () -> assertThat(done(admin().retire("w1"))).isEmpty());
    Await.asserted(LIMIT, () -> assertThat(usage("w1").figures(0).bytes()).isZero());
    cluster.stop("w1");
    nodes.remove("w1");
    load.awaitMore();
    load.end();
    say(
        "w10 has joined and w1 has retired, while transactions rewrote %d keys"
            .formatted(rewritten.get()));
    showNodes();
    assertThat(groupsOn("w10")).isEqualTo(groupsOn("w2"));

    cluster.crash("w2"); // the group that moved now needs its new member
    nodes.remove("w2");
    assertAllKeys();
    say("with w2 crashed too, all %d keys are read back, at all nodes in turn".formatted(keys));
    fillUntilRefused();
    say("the store refuses more at %d keys".formatted(keys));
  }

  private static void say(String line) {
    System.out.println("== " + line);
  }

  private void showNodes() {
    for (String node : nodes) {
      long bytes = usage(node).figures(0).bytes();
      say("%-3s %-12s %3d%% full".formatted(node, groupsOn(node), 100 * bytes / MAX_BYTES));
      assertThat(groupsOn(node)).filteredOn(group -> group.startsWith("kv")).hasSize(1);
    }
  }

  private List<String> groupsOn(String node) {
    return done(Raft.get(cluster.system(node)).status(LIMIT)).stream()
        .map(RaftStatus::group)
        .toList();
  }

  private void add(List<String> names) {
    names.forEach(this::store);
    names.forEach(name -> done(store(name).whenReady(LIMIT)));
    nodes.addAll(names);
  }

  private StoreNode store(String node) {
    return cluster.on(node, StoreNode::get);
  }

  private KvUsage usage(String node) {
    return store(node).client().known().setup.usage();
  }

  private ShardAdmin admin() {
    return store("n1").client().admin();
  }

  private Hosting hosting() {
    return done(admin().hosting());
  }

  private Jedis client(String node) {
    clients.add(new Jedis("127.0.0.1", store(node).port(), 90_000));
    return clients.get(clients.size() - 1);
  }

  private static <T> T done(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /** All have the same length, and the shards take turns. */
  private static String key(int number) {
    return "{" + TAGS.get(number % Shards.COUNT) + "}" + (1_000_000 + number);
  }

  private static String value(int number, boolean again) {
    return Integer.toString((again ? 2_000_000 : 1_000_000) + number).repeat(20);
  }

  private void write(Jedis client, int count) {
    try (var pipeline = client.pipelined()) {
      var replies =
          IntStream.range(keys, keys + count)
              .mapToObj(i -> pipeline.set(key(i), value(i, false)))
              .toList();
      pipeline.sync();
      for (var reply : replies) {
        assertThat(reply.get()).isEqualTo("OK");
        keys++;
      }
    }
  }

  private void fillUntilRefused() {
    Jedis client = client("n1");
    try {
      while (true) {
        write(client, BATCH);
      }
    } catch (JedisDataException full) {
      assertThat(full).hasMessageStartingWith("OOM");
    }
    keys = (int) client.dbSize();
  }

  private void fillTo(int count) {
    List<Jedis> all = nodes.stream().map(this::client).toList();
    for (int turn = 0; keys < count; turn++) {
      write(all.get(turn % all.size()), Math.min(5 * BATCH, count - keys));
    }
  }

  private void assertAllKeys() {
    List<Jedis> all = nodes.stream().map(this::client).toList();
    for (int from = 0, turn = 0; from < keys; from += 5 * BATCH, turn++) {
      int[] some = IntStream.range(from, Math.min(keys, from + 5 * BATCH)).toArray();
      assertThat(
              all.get(turn % all.size())
                  .mget(IntStream.of(some).mapToObj(TwelveNodesTest::key).toArray(String[]::new)))
          .isEqualTo(IntStream.of(some).mapToObj(i -> value(i, i < rewritten.get())).toList());
    }
  }

  /** Rewrites the keys in their order, so that no lost write is hidden by a later one. */
  private final class Load {
    private final AtomicBoolean over = new AtomicBoolean();
    private final CompletableFuture<Void> running;

    Load(List<Jedis> at) {
      running = CompletableFuture.runAsync(() -> run(at), task -> new Thread(task).start());
    }

    /** Each transaction has a key of every shard. */
    private void run(List<Jedis> at) {
      for (int turn = 0; !over.get() && rewritten.get() < keys; turn++) {
        Transaction all = at.get(turn % at.size()).multi();
        int from = rewritten.get();
        IntStream.range(from, from + Shards.COUNT).forEach(i -> all.setGet(key(i), value(i, true)));
        assertThat(all.exec())
            .isEqualTo(
                IntStream.range(from, from + Shards.COUNT).mapToObj(i -> value(i, false)).toList());
        rewritten.addAndGet(Shards.COUNT);
      }
    }

    void awaitMore() {
      int before = rewritten.get();
      Await.asserted(
          LIMIT, () -> assertThat(rewritten.get() > before || running.isDone()).isTrue());
    }

    void end() {
      over.set(true);
      running.join();
    }
  }
}
