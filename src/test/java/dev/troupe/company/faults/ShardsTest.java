package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.cluster.RedisClusterClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
class ShardsTest {
  @TempDir static Path folder;
  private static Trio trio;
  private static Commands troupe;

  private Jedis plain;

  @BeforeAll
  static void grow() throws IOException {
    trio =
        new Trio(folder)
            .with("troupe.redis.request-timeout = 20 s, troupe.shards.transfer-pause = 1 ms")
            .startAll();
    troupe = new Commands(trio);
    troupe.run("kv", "put", "a", "from before", "--timeout=60").ok();
    assertThat(troupe.run("shards", "join", "kv2", "KV3").ok().out())
        .contains("kv3   21 shards: 43-63");
    String kept = with(1, client -> client.get("a"));
    assertThat(kept).isEqualTo("from before");
    Await.until(
        "each node knows all three",
        Trio.LIMIT,
        () ->
            Trio.ALL.stream()
                .allMatch(node -> with(node, it -> it.clusterInfo().contains("cluster_size:3"))));
  }

  @AfterAll
  static void stop() {
    trio.close();
  }

  @BeforeEach
  void connect() {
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

  @Test
  void clusterClientsFindTheirWay() throws Exception {
    var seeds = Set.of(new HostAndPort("127.0.0.1", trio.redisPort(1)));
    var patient = DefaultJedisClientConfig.builder().timeoutMillis(60_000).build();
    try (var jedis =
            redis.clients.jedis.RedisClusterClient.builder()
                .nodes(seeds)
                .clientConfig(patient)
                .build();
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
            + "x\nset c 1\nexec\nmulti\nset a 1\nsetrange b 1000000 x\nsetrange {b}2 1000000 x\nexec\nmulti\ndbsize\nexec\n";
    assertThat(RedisTools.run(folder, trio.redisPort(0), typed, RedisTools.CLI))
        .containsSubsequence("max-value-bytes", "EXECABORT", "max-command-bytes", "stands alone");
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
    assertThat(plain.mget(keys.toArray(String[]::new))).isEqualTo(keys);
  }

  @Test
  void aScriptIsKnownInEachGroupAndReachesItsDeclaredKeys() {
    Await.until("scripts are served", Trio.LIMIT, () -> plain.eval("return 1").equals(1L));
    String digest =
        plain.scriptLoad("return redis.call('incr', KEYS[1]) + redis.call('incr', KEYS[2])");
    assertThat(plain.evalsha(digest, 2, "a", "c")).isEqualTo(2L);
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
    Await.until(
        "all have ended",
        Trio.LIMIT,
        () -> troupe.run("tx", "in-doubt").ok().out().contains("no transaction"));
  }
}
