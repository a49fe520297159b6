package dev.troupe.shards.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.shards.StoreNode;
import dev.troupe.testkit.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The manual's code and settings, in an application with a cluster of one node. */
@Timeout(120)
class ReadmeTest {
  @Test
  void anApplicationServesRedisClients(@TempDir Path folder) throws Exception {
    String page = Files.readString(Path.of("../docs/systems/store.md"));
    String settings = page.split("```hocon\n", -1)[1].split("```", -1)[0];
    int remoting = FreePorts.find(1).get(0);
    var own =
        Map.of(
            "pekko.remote.artery.canonical.hostname",
            "127.0.0.1",
            "pekko.remote.artery.canonical.port",
            remoting,
            "pekko.cluster.seed-nodes",
            List.of("pekko://app@127.0.0.1:" + remoting),
            "troupe.cluster.data",
            folder.toString(),
            "troupe.redis.port",
            0,
            "troupe.redis.request-timeout",
            "30s");
    var config = ConfigFactory.parseMap(own).withFallback(ConfigFactory.parseString(settings));
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "app", ConfigFactory.load(config));
    try {
      StoreNode store = StoreNode.get(system);
      store.whenReady(Duration.ofSeconds(60)).toCompletableFuture().join();
      int port = store.port();

      try (Jedis client = new Jedis("127.0.0.1", port, 60_000)) {
        client.set("greeting", "hello");
        assertThat(client.eval("return redis.call('get', KEYS[1])", 1, "greeting"))
            .isEqualTo("hello");
      }
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get();
    }
  }
}
