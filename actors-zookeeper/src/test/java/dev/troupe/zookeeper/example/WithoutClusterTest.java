package dev.troupe.zookeeper.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.Raft;
import dev.troupe.zookeeper.RawClient;
import dev.troupe.zookeeper.TestEnsemble;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.port.ZooKeeperPort;
import java.nio.file.Path;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member wired by hand, without a Pekko cluster. */
class WithoutClusterTest {
  @Test
  void anApplicationServesZooKeepersProtocol(@TempDir Path folder) throws Exception {
    var own =
        Map.of("troupe.journal.dir", folder.toString(), "pekko.remote.artery.canonical.port", 0);
    var config =
        ConfigFactory.parseMap(own)
            .withFallback(ConfigFactory.parseResources("troupe-embedded.conf"));
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "app", ConfigFactory.load(config));
    Map<String, String> members = Map.of("n1", system.address().toString());
    int clientPort = 0;

    ZooKeeperMember member = ZooKeeperMember.start(system, "n1", members);
    ZooKeeperPort port = ZooKeeperPort.bind(member, "127.0.0.1", clientPort);

    try (port) {
      Raft.get(system)
          .whenServing(ZooKeeperMember.GROUP, TestEnsemble.LIMIT)
          .toCompletableFuture()
          .join();
      try (RawClient client = RawClient.connected(port.port())) {
        assertThat(client.ping().next().error()).isZero();
      }
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
