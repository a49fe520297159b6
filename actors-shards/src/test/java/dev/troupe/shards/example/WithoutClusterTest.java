package dev.troupe.shards.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftClock;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.redis.RedisServer;
import dev.troupe.raft.redis.RedisSettings;
import dev.troupe.shards.ShardSettings;
import dev.troupe.shards.ShardSetup;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.Shards;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The store wired by hand, on one real node without a Pekko cluster. */
@Timeout(120)
class WithoutClusterTest {
  private static final String SETTINGS =
      """
      pekko.actor.provider = remote
      pekko.remote.artery {
        canonical { hostname = "127.0.0.1", port = 0 }
        advanced { maximum-frame-size = 2 MiB, compression.actor-refs.max = off }
      }
      troupe.redis { port = 0, request-timeout = 30s }
      troupe.raft.client.request-timeout = 30s
      troupe.shards.transfer-pause = 1ms
      """;

  @Test
  void anEmbeddedStoreGrowsAndWritesOverItsGroups(@TempDir Path folder) throws Exception {
    Map<String, String> folders =
        Map.of(
            "troupe.journal.dir",
            folder.resolve("journal").toString(),
            "troupe.raft.snapshot-dir",
            folder.resolve("snapshots").toString());
    Config config =
        ConfigFactory.load(
            ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.parseMap(folders)));
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "app", config);
    try {
      Map<String, String> nodes = Map.of("n1", system.address().toString());
      ShardSettings settings = ShardSettings.of(config);
      RedisSettings redis = RedisSettings.of(config);

      Raft raft = Raft.get(system);
      ShardSetup.Members own =
          (group, founders, machine) -> raft.start(new GroupSpec(group, "n1", founders, machine));
      var first = Map.of(Shards.FIRST_GROUP, nodes);
      var usage = new KvUsage();
      var setup =
          new ShardSetup(settings, RaftClock.system(), new SecureRandom(), usage, first, own);
      ShardedStore store = ShardedStore.start(system, setup);
      var port =
          RedisServer.bind(system, store, redis, KvSettings.of(config), usage, Optional::empty);
      var joined = store.admin().join(List.of("kv2"), nodes); // at any one node

      assertThat(joined.toCompletableFuture().get().groups()).containsExactly("kv", "kv2");
      int ofA = Shards.of(new byte[] {'a'});
      TestProbe.create(system)
          .awaitAssert(Duration.ofMinutes(1), () -> assertThat(store.owner(ofA)).isEqualTo("kv2"));
      assertThat(store.owner(Shards.of(new byte[] {'b'}))).isEqualTo("kv");
      RedisServer.Bound server = port.toCompletableFuture().get();
      try (Jedis client = new Jedis("127.0.0.1", server.port(), 60_000)) {
        client.mset("a", "1", "b", "2");
        assertThat(client.mget("a", "b")).containsExactly("1", "2");
      } finally {
        server.close(Duration.ZERO).toCompletableFuture().get();
      }
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get();
    }
  }
}
