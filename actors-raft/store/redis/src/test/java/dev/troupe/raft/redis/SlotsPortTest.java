package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.kv.keyspace.OfSlots;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.redis.SlotMap.Node;
import dev.troupe.raft.redis.SlotMap.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.resps.ScanResult;

/** The port for clients of Redis Cluster. The keys b and a have the slots 3300 and 15495. */
class SlotsPortTest {
  private static final Node SELF = new Node("n1", "127.0.0.1", 1);
  private static final Node OTHER = new Node("n2", "127.0.0.1", 2);
  private static final SlotMap HALVES = map(range(0, 8191, SELF), range(8192, 16383, OTHER));
  private static final SlotMap ALL_HERE = map(range(0, 16383, SELF));

  private Redis redis;
  private int port;
  private Jedis plain;
  private Jedis cluster;

  private static Range range(int first, int last, Node node) {
    return new Range(first, last, node, Optional.empty());
  }

  private static SlotMap map(Range... ranges) {
    return new SlotMap(1, SELF, List.of(SELF, OTHER), List.of(ranges), 0);
  }

  private void start(String... settings) {
    redis = Redis.start(settings);
    redis.group.slots = HALVES;
    port = redis.openSlotsPort();
    plain = new Jedis("127.0.0.1", redis.server.port(), 60_000);
    cluster = new Jedis("127.0.0.1", port, 60_000);
  }

  @AfterEach
  void stop() {
    plain.close();
    cluster.close();
    redis.close();
    assertThatThrownBy(() -> new Jedis("127.0.0.1", port, 60_000).ping())
        .isInstanceOf(JedisConnectionException.class);
  }

  @Test
  void bothPortsShareThePasswordAndTheLimitOfConnections() {
    start("troupe.redis.password = secret", "troupe.redis.max-connections = 2");
    assertThatThrownBy(cluster::dbSize).hasMessageContaining("NOAUTH");
    cluster.auth("secret");
    plain.auth("secret");
    assertThat(cluster.info("server")).contains("tcp_port:" + port);
    try (RawClient third = new RawClient(port)) {
      assertThat(third.reply()).contains("max number of clients");
    }
  }

  @Test
  void eachConnectionIsRedirected_butNotWithoutAMap() {
    start();
    assertThatThrownBy(() -> cluster.get("a")).hasMessage("MOVED 15495 127.0.0.1:2");
    redis.group.slots = map();
    assertThat(cluster.set("a", "1")).isEqualTo("OK");
    assertThatThrownBy(cluster::clusterNodes).hasMessageStartingWith("CLUSTERDOWN");
    assertThat(cluster.clusterInfo()).contains("state:fail", "slots_assigned:0");
    redis.group.slots = null;
    assertThat(cluster.get("a")).isEqualTo("1");
    assertThat(cluster.dbSize()).isEqualTo(1);
  }

  @Test
  void nothingIsCountedOrFlushedWhileTheNodesDisagree() {
    start();
    cluster.set("b", "1");
    redis.group.agreed = false;
    for (Runnable refused :
        List.<Runnable>of(
            cluster::dbSize,
            cluster::flushAll,
            cluster::randomKey,
            () -> cluster.keys("*"),
            () -> cluster.scan("0"),
            () -> cluster.clusterCountKeysInSlot(1))) {
      assertThatThrownBy(refused::run).hasMessageStartingWith("CLUSTERDOWN");
    }
    assertThat(cluster.info()).contains("# Server").doesNotContain("# Keyspace");
    assertThat(cluster.clusterInfo()).contains("state:fail");
    assertThat(cluster.get("b")).isEqualTo("1");
    assertThat(plain.dbSize()).isEqualTo(1);
  }

  @Test
  void aLookAtTheMapLeavesTheRedisPortTheWholeStore_butForTheCountOfRedisCli() {
    start();
    List<Boolean> whole = new ArrayList<>();
    redis.group.fail(
        call -> {
          whole.add(((OfSlots) call).slots().test(15495));
          return null;
        });
    for (Runnable command :
        List.<Runnable>of(
            plain::flushAll,
            plain::randomKey,
            () -> plain.keys("*"),
            () -> plain.scan("0"),
            () -> plain.info("keyspace"))) {
      plain.clusterNodes();
      command.run();
    }
    plain.clusterShards();
    plain.dbSize();
    plain.clusterNodes();
    plain.dbSize();
    plain.dbSize();
    redis.group.fail(call -> null); // waits for the group's thread
    assertThat(whole).containsExactly(true, true, true, true, true, true, false, true);
  }

  @Test
  void aCursorHoldsUnderItsMapAlone() {
    start();
    redis.group.slots = ALL_HERE;
    List<String> keys = IntStream.range(0, 30).mapToObj(i -> "key" + i).toList();
    keys.forEach(key -> plain.set(key, ""));
    List<String> found = new ArrayList<>();
    String cursor = "0";
    do {
      ScanResult<String> page = cluster.scan(cursor, new ScanParams().match("key*").count(7));
      found.addAll(page.getResult());
      cursor = page.getCursor();
      assertThat(Long.parseLong(cursor)).isLessThan(1L << 53);
    } while (!cursor.equals("0"));
    assertThat(found).containsExactlyInAnyOrderElementsOf(keys);

    String begun = cluster.scan("0").getCursor();
    assertThat(cluster.scan("0", new ScanParams(), "hash").getResult()).isEmpty();
    redis.group.slots = HALVES;
    assertThatThrownBy(() -> cluster.scan(begun)).hasMessageContaining("begin again");
  }

  @Test
  void aDeadNodeShowsAsFailed() {
    start();
    redis.group.slots = ALL_HERE;
    redis.group.failedNodes = Set.of(OTHER);
    assertThat(cluster.clusterNodes()).contains("127.0.0.1:2@0 master,fail - 0 0 1 disconnected\n");
    assertThat(cluster.clusterShards())
        .extracting(shard -> shard.getNodes().get(0).getHealth())
        .containsExactly("online", "fail");
  }

  @Test
  void eachNodeIsAShardWithoutReplicas() {
    start();
    assertThat(cluster.clusterMyShardId())
        .matches("[0-9a-f]{40}")
        .isNotEqualTo(cluster.clusterMyId());
    assertThat(cluster.clusterReplicas(OTHER.id())).isEmpty();
    assertThatThrownBy(() -> cluster.clusterReplicas("nobody"))
        .hasMessage("ERR Unknown node nobody");
  }

  @Test
  void theKeysOfASlot() {
    start("troupe.kv.max-reply-bytes = 2 MiB");
    plain.mset("b", "", "{b}1", "", "{b}2", "", "a", "");
    plain.set("{b}3", "", new SetParams().px(10));
    redis.group.advance(20);
    assertThat(cluster.clusterCountKeysInSlot(3300)).isEqualTo(3);
    assertThat(cluster.clusterGetKeysInSlot(3300, 9))
        .containsExactlyInAnyOrder("b", "{b}1", "{b}2");
    assertThat(cluster.clusterGetKeysInSlot(3300, 2)).hasSize(2);
    assertThat(cluster.clusterGetKeysInSlot(3300, 0)).isEmpty();
    assertThat(cluster.clusterCountKeysInSlot(15495)).isZero();
    assertThat(cluster.clusterGetKeysInSlot(15495, 9)).isEmpty();
    assertThat(plain.clusterGetKeysInSlot(15495, 9)).containsExactly("a");
    assertThatThrownBy(() -> cluster.clusterCountKeysInSlot(16384)).hasMessage("ERR Invalid slot");
    assertThatThrownBy(() -> cluster.clusterGetKeysInSlot(0, -1))
        .hasMessage("ERR Invalid slot or number of keys");

    IntStream.range(0, 40).forEach(i -> plain.set("{b}" + i + "x".repeat(60_000), ""));
    assertThatThrownBy(() -> cluster.clusterGetKeysInSlot(3300, 99))
        .hasMessageContaining("max-reply-bytes");
  }

  @Test
  void aScriptGetsItsSlots() {
    start();
    List<Boolean> flagged = new ArrayList<>();
    redis.group.fail(
        call -> {
          flagged.add(Revision.REACHES_SLOTS.isIn(call.payload()[1]));
          return null;
        });
    plain.eval("return 1");
    redis.group.fail(call -> null); // waits for the group's thread
    assertThat(flagged).containsExactly(true);
  }
}
