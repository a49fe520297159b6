package dev.troupe.zookeeper.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.process.FreePorts;
import dev.troupe.zookeeper.ZooKeeperNode;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's code and settings, in an application with a cluster of one node. */
@Timeout(120)
class ReadmeTest {
  @Test
  void anApplicationServesZooKeepersProtocol(@TempDir Path folder) throws Exception {
    String page = Files.readString(Path.of("../docs/systems/zookeeper.md"));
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
            "troupe.cluster.zookeeper.port",
            0);
    var config = ConfigFactory.parseMap(own).withFallback(ConfigFactory.parseString(settings));
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "app", ConfigFactory.load(config));
    try {
      ZooKeeperNode zooKeeper = ZooKeeperNode.get(system);
      ZooKeeperClient client = zooKeeper.client().toCompletableFuture().join();
      var created = client.create("/greeting", new byte[0], CreateMode.PERSISTENT);
      var read = created.thenCompose(done -> client.getData(done.path()));

      assertThat(created.toCompletableFuture().join().path()).isEqualTo("/greeting");
      assertThat(read.toCompletableFuture().join().data()).isEmpty();
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get();
    }
  }
}
