package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.company.InJvmNodes;
import dev.troupe.company.TestCluster;
import dev.troupe.testing.Await;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.SlotHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * A store that has grown to three groups, with real clients. The keys b, c and a are in kv, kv2 and
 * kv3.
 */
@Tag("slow")
@Tag("store")
@Tag("client")
@Tag("cluster")
@Tag("processes")
class ShardsTest {
  @TempDir static Path folder;
  private static Trio trio;
  private static TestCluster cluster;
  private static InJvmNodes nodes;
  private static Commands troupe;

  private Jedis plain;

  @BeforeAll
  static void grow() throws IOException {
    trio =
        new Trio(folder)
            .with("troupe.redis.request-timeout = 20 s, troupe.shards.transfer-pause = 1 ms");
    cluster = trio.asCluster();
    nodes = new InJvmNodes(cluster).except(3);
    nodes.up();
    trio.awaitWhole();
    troupe = new Commands(trio);
    troupe.run("kv", "put", "a", "from before", "--timeout=60").ok();
    assertThat(troupe.run("shards", "join", "kv2", "KV3").ok().out())
        .contains("kv3   21 shards: 43-63");
    String kept = with(1, client -> client.get("a"));
    assertThat(kept).isEqualTo("from before");
    Await.eventually(
        "each node leads one group",
        Trio.LIMIT,
        () -> Trio.ALL.stream().allMatch(ShardsTest::leadsAGroup));
  }

  private static boolean leadsAGroup(int node) {
    return StreamSupport.stream(trio.status(node).path("groups").spliterator(), false)
        .anyMatch(
            own ->
                own.path("group").asText().startsWith("kv")
                    && own.path("role").asText().equals("leader"));
  }

  private static void awaitMasters(List<Integer> nodes) {
    Await.eventually(
        nodes.size() + " masters agree on the slots",
        Trio.LIMIT,
        () ->
            nodes.stream()
                .map(node -> with(node, Jedis::clusterInfo))
                .allMatch(
                    info ->
                        info.contains("state:ok")
                            && info.contains("cluster_size:" + nodes.size())));
  }

  @AfterAll
  static void stop() {
    try {
      nodes.close();
    } finally {
      trio.close();
    }
  }

  @BeforeEach
  void connect() {
    awaitMasters(Trio.ALL);
    plain = connect(0);
    plain.flushAll();
  }

  @AfterEach
  void disconnect() {
    plain.close();
  }

  private static Jedis connect(int node) {
    return new Jedis("127.0.0.1", trio.redisPort(node), 60_000);
  }

  private static <T> T with(int node, Function<Jedis, T> use) {
    try (Jedis client = connect(node)) {
      return use.apply(client);
    }
  }

  private static redis.clients.jedis.RedisClusterClient jedisCluster(int seed) {
    return redis.clients.jedis.RedisClusterClient.builder()
        .nodes(Set.of(new HostAndPort("127.0.0.1", seed)))
        .clientConfig(DefaultJedisClientConfig.builder().timeoutMillis(60_000).build())
        .build();
  }

  private static int slotsPort(int node) {
    return trio.awaitValue(node, "/ports/slots").asInt();
  }

  /** Each third one expires. */
  private List<String> threeHundredKeys() {
    List<String> keys = IntStream.range(0, 300).mapToObj(i -> "key" + i).toList();
    plain.mset(keys.stream().flatMap(key -> Stream.of(key, key)).toArray(String[]::new));
    keys.subList(0, 100).forEach(key -> plain.expire(key, 3_600));
    return keys;
  }

  private static void assertJedisSeesOnce(List<String> keys, int seed) {
    try (var jedis = jedisCluster(seed)) {
      assertThat(jedis.scanIteration(20, "*").collect(new ArrayList<>()))
          .containsExactlyInAnyOrderElementsOf(keys);
      assertThat(jedis.dbSize()).isEqualTo(keys.size());
    }
  }

  @Test
  void clusterClientsSeeEachKeyOnce_whicheverPortTheyBeginAt() throws Exception {
    List<String> keys = threeHundredKeys();
    for (int seed : List.of(trio.redisPort(1), slotsPort(2))) {
      try (RedisClusterClient lettuce = RedisClusterClient.create("redis://127.0.0.1:" + seed);
          var connection = lettuce.connect()) {
        var commands = connection.sync();
        assertThat(commands.dbsize()).isEqualTo(300);
        assertThat(commands.keys("*")).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(ScanIterator.scan(commands).stream()).containsExactlyInAnyOrderElementsOf(keys);
        int slot = SlotHash.getSlot("key7");
        assertThat(commands.clusterCountKeysInSlot(slot)).isEqualTo(1);
        assertThat(commands.clusterGetKeysInSlot(slot, 5)).containsExactly("key7");
      }
      assertJedisSeesOnce(keys, seed);
      assertThat(
              RedisTools.run(
                  folder, seed, "", RedisTools.CLI, "--cluster", "check", "127.0.0.1:" + seed))
          .contains("300 keys in 3 masters", "All nodes agree", "All 16384 slots covered");
    }
    plain.clusterNodes();
    assertThat(plain.keys("*")).hasSize(300);
    assertThat(plain.dbSize()).isEqualTo(300);
  }

  @Test
  void aMasterTellsOfAndFlushesItsOwnSlots() {
    List<String> keys = threeHundredKeys();
    Predicate<String> isOwn = key -> SlotHash.getSlot(key) < 22 * 256;
    List<String> own = keys.stream().filter(isOwn).toList();
    String keyspace =
        "keys=%s,expires=%s,".formatted(own.size(), keys.stream().limit(100).filter(isOwn).count());
    try (Jedis master = new Jedis("127.0.0.1", slotsPort(0), 60_000)) {
      // The deadlines are counted at this node's members, which may be a moment behind.
      Await.eventually(keyspace, Trio.LIMIT, () -> master.info("keyspace").contains(keyspace));
      assertThat(master.keys("*")).containsExactlyInAnyOrderElementsOf(own);
      assertThat(master.randomKey()).isIn(own);
      master.flushDB();
      assertThat(master.randomKey()).isNull();
    }
    assertThat(plain.dbSize()).isEqualTo(300 - own.size());
  }

  @Test
  void aScanOverAllMastersOutlastsNewLeadersAndMovingShards() {
    List<String> keys = threeHundredKeys();
    try (var jedis = jedisCluster(slotsPort(0))) {
      var scan = jedis.scanIteration(20, "*");
      List<String> found = new ArrayList<>();
      while (found.size() < 130) {
        found.addAll(scan.nextBatchList());
      }
      troupe.run("members", "transfer", "n" + ((trio.awaitLeader() + 1) % Trio.NODES + 1)).ok();
      troupe.run("shards", "move", 63, "kv").ok();
      troupe.run("shards", "move", 0, "kv3").ok();
      assertThat(scan.collect(found)).containsExactlyInAnyOrderElementsOf(keys);
    } finally {
      troupe.run("shards", "move", 63, "kv3").ok();
      troupe.run("shards", "move", 0, "kv").ok();
    }
  }

  @Test
  void aKilledNodeShowsAsFailed_andTheOthersSpeakForItsSlots() {
    List<String> keys = threeHundredKeys();
    String dead = "127.0.0.1:" + slotsPort(2);
    cluster.kill(3);
    try {
      awaitMasters(List.of(0, 1));
      assertThat(with(0, Jedis::clusterNodes))
          .containsPattern(dead + "@0 master,fail .* disconnected\n");
      assertThat(with(1, Jedis::clusterShards))
          .extracting(shard -> shard.getNodes().get(0).getHealth())
          .containsExactly("online", "online", "fail");
      assertJedisSeesOnce(keys, trio.redisPort(0));
    } finally {
      nodes.except().up();
      trio.awaitWhole();
    }
    awaitMasters(Trio.ALL);
    assertJedisSeesOnce(keys, trio.redisPort(2));
  }

  @Test
  void clusterClientsFindTheirWay() throws Exception {
    try (var jedis = jedisCluster(trio.redisPort(1));
        RedisClusterClient lettuce =
            RedisClusterClient.create("redis://127.0.0.1:" + trio.redisPort(2));
        var connection = lettuce.connect()) {
      List.of("a", "b", "c").forEach(key -> jedis.set(key, key));
      assertThat(connection.sync().mget("a", "b", "c"))
          .allMatch(pair -> pair.getKey().equals(pair.getValue()));
      assertThat(lettuce.getPartitions()).hasSize(3);
    }
    int port = trio.redisPort(0);
    assertThat(
            RedisTools.run(
                folder, port, "cluster slots\nget a\nget b\nget c\n", RedisTools.CLI, "-c"))
        .contains("Redirected to slot", "\na\n", "\nb\n", "\nc\n");
    assertThat(
            RedisTools.run(
                folder,
                port,
                "",
                RedisTools.BENCHMARK,
                "--cluster",
                "-t",
                "set,get",
                "-n",
                "600",
                "-c",
                "6",
                "-q"))
        .contains("requests per second");
    assertThat(plain.clusterKeySlot("a")).isEqualTo(15495);
    assertThat(plain.clusterShards()).hasSize(3);
  }

  @Test
  void multiAndWatchReachOverGroups() {
    plain.mset("a", "1", "b", "2");
    plain.watch("a", "b");
    with(1, other -> other.incr("b"));
    Transaction overtaken = plain.multi();
    overtaken.set("c", "lost");
    assertThat(overtaken.exec()).isNull();
    plain.watch("a", "b");
    Transaction whole = plain.multi();
    whole.rename("a", "c");
    whole.incr("b");
    assertThat(whole.exec()).containsExactly("OK", 4L);
    assertThat(plain.mget("a", "b", "c")).containsExactly(null, "4", "1");
  }

  @Test
  void whatIsOverALimitLeavesAllGroupsAsTheyWere() throws Exception {
    String large = "x".repeat(1 << 20);
    String typed =
        "multi\nset a 1\nset b "
            + large
            + "x\nset c 1\nexec\nmulti\nset a 1\nsetrange b 1000000 x\nsetrange {b}2 2000000 x\nexec\nmulti\ndbsize\nexec\n";
    assertThat(RedisTools.run(folder, trio.redisPort(0), typed, RedisTools.CLI))
        .containsSubsequence("max-value-bytes", "EXECABORT", "is undone", "stands alone");
    assertThat(plain.dbSize()).isZero();
    List.of("a", "b", "c").forEach(key -> plain.set(key, large));
    assertThat(plain.mget("a", "b", "c")).containsOnly(large);
    assertThat(plain.del("a", "b", "c")).isEqualTo(3);
  }

  @Test
  void tenThousandKeysAreSetAtOnceScannedBackedUpAndRestored() {
    List<String> keys = IntStream.range(0, 10_000).mapToObj(i -> "key" + i).sorted().toList();
    plain.mset(keys.stream().flatMap(key -> Stream.of(key, key)).toArray(String[]::new));
    assertThat(plain.keys("key1?")).hasSize(10);
    assertThat(plain.randomKey()).startsWith("key");
    List<String> scanned = new ArrayList<>();
    String cursor = "0";
    do {
      ScanResult<String> page = plain.scan(cursor, new ScanParams().count(1_000));
      scanned.addAll(page.getResult());
      cursor = page.getCursor();
    } while (!cursor.equals("0"));
    assertThat(scanned.stream().sorted().toList()).isEqualTo(keys);

    troupe.run("backup", folder.resolve("backup"), "--timeout=60").ok();
    plain.flushAll();
    troupe.run("restore", folder.resolve("backup"), "--timeout=60").ok();
    try (Jedis anew = connect(0)) { // a restore disconnects the clients
      assertThat(anew.mget(keys.toArray(String[]::new))).isEqualTo(keys);
    }
  }

  @Test
  void aScriptIsKnownInEachGroupAndReachesTheSlotsOfItsKeys() {
    Await.eventually("scripts are served", Trio.LIMIT, () -> plain.eval("return 1").equals(1L));
    String digest =
        plain.scriptLoad("return redis.call('incr', KEYS[1]) + redis.call('incr', KEYS[2])");
    assertThat(plain.evalsha(digest, 2, "a", "c")).isEqualTo(2L);
    assertThat(
            plain.eval(
                "return redis.call('incr', '{a}n') + redis.call('incr', '{b}n')", 2, "a", "b"))
        .isEqualTo(2L);
    assertThat(plain.eval("return redis.call('incr', '{b}n')", 1, "{b}other")).isEqualTo(2L);
    assertThatThrownBy(() -> plain.eval("return redis.call('get', 'a')"))
        .hasMessageContaining("only the keys in KEYS");
    plain.scriptFlush();
    assertThatThrownBy(() -> plain.evalsha(digest, 2, "a", "c")).hasMessageContaining("NOSCRIPT");
  }

  @Test
  void anOperatorMovesAShardAndIsToldWhatCannotBe() throws IOException {
    plain.psetex("b", 3_600_000, "moved");
    assertThat(
            troupe.run("shards", "move", 12, "kv3", "--json").ok().json().at("/owners/12").asText())
        .isEqualTo("kv3");
    assertThat(plain.ttl("b")).isBetween(3_000L, 3_601L);
    troupe.run("shards", "move", 12, "kv").ok();
    assertThat(troupe.run("shards", "query", 0).ok().out()).contains("0-63");
    troupe.run("shards", "leave", "kv9").refused("only the groups");
    troupe.run("shards", "join", "masters").refused("is no group");
    troupe.run("tx", "resolve", "kv", "1-1", "abort").refused("warning", "--force");
    troupe.run("tx", "resolve", "kv", "1-1", "abort", "--force").refused("not in doubt");
    Await.eventually(
        "all have ended",
        Trio.LIMIT,
        () -> troupe.run("tx", "in-doubt").ok().out().contains("no transaction"));
  }
}
