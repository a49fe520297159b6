package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.process.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On classic ActorSystems, which an application may have too. */
@Timeout(120)
class ClusterSettingsTest {
  private static final String INCLUDE = "include \"troupe-cluster\"\n";

  private final List<Integer> ports = FreePorts.find(3);
  private final int port = ports.get(0);
  private final int otherPort = ports.get(1);
  private final String elsewhere = "127.0.0.1:" + ports.get(2);

  @TempDir Path data;

  private <T> T on(int at, String settings, Function<ActorSystem, T> use) {
    Config own =
        ConfigFactory.parseMap(
            Map.of(
                "troupe.cluster.data",
                data.toString(),
                "pekko.loglevel",
                "OFF",
                "pekko.coordinated-shutdown.run-by-actor-system-terminate",
                false,
                "pekko.cluster.jmx.enabled",
                false,
                "pekko.remote.artery.canonical.hostname",
                "127.0.0.1",
                "pekko.remote.artery.canonical.port",
                at));
    Config config = ConfigFactory.load(ConfigFactory.parseString(settings).withFallback(own));
    ActorSystem system = ActorSystem.create("shop", config);
    try {
      return use.apply(system);
    } finally {
      var unused = system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  private ClusterSettings read(int at, String settings) {
    return on(at, INCLUDE + settings, system -> ClusterNode.get(system).settings());
  }

  private static String seeds(String... addresses) {
    return "pekko.cluster.seed-nodes = [\"pekko://shop@%s\"]"
        .formatted(String.join("\", \"pekko://shop@", addresses));
  }

  private String voterElsewhere() {
    return "troupe.cluster.voters.n1 = \"" + elsewhere + "\"\n";
  }

  @Test
  void theFirstSeedNodesStayTheVoters() {
    ClusterSettings first = read(port, seeds("127.0.0.1:" + port, elsewhere));
    assertThat(first.name()).isEqualTo("127.0.0.1-" + port);
    assertThat(first.isVoter()).isTrue();
    assertThat(first.voters()).hasSize(2).containsValue("pekko://shop@" + elsewhere);

    assertThat(read(port, seeds(elsewhere))).isEqualTo(first);
  }

  @Test
  void aNodeWithoutAVoteKeepsItsNameAtAnotherAddress() {
    ClusterSettings first = read(port, voterElsewhere());
    assertThat(first.isVoter()).isFalse();
    assertThat(read(otherPort, voterElsewhere())).isEqualTo(first);
  }

  @Test
  void theMembersOfAReplicatedJournalAreTheVoters() {
    String members = "troupe.replicated.members.a = \"127.0.0.1:" + port + "\"\n";
    assertThat(read(port, members).name()).isEqualTo("a");
    assertThatThrownBy(() -> read(port, members + voterElsewhere()))
        .hasMessageContaining("equal troupe.replicated.members");
    assertThatThrownBy(() -> read(otherPort, members))
        .hasMessageContaining("has a at pekko://shop@127.0.0.1:" + port);
  }

  @Test
  void aFolderServesOneNode() {
    String w1 = voterElsewhere() + "troupe.cluster.name = w1";
    on(
        port,
        INCLUDE + w1,
        running -> {
          assertThat(ClusterNode.get(running).name()).isEqualTo("w1");
          return assertThatThrownBy(() -> read(otherPort, w1)).hasMessageContaining("is in use");
        });
    assertThatThrownBy(() -> read(port, w1.replace("w1", "w2")))
        .hasMessageContaining("is the folder of the node w1, but this is w2");
  }

  @Test
  void whatIsMissingIsNamed() {
    assertThatThrownBy(() -> on(port, "", ClusterNode::get))
        .hasMessageContaining("include \"troupe-cluster\"");
    assertThatThrownBy(() -> read(port, "")).hasMessageContaining("troupe.cluster.voters");
    assertThatThrownBy(() -> read(port, "troupe.cluster.data = \"\""))
        .hasMessageContaining("troupe.cluster.data");
    assertThatThrownBy(() -> read(port, "troupe.cluster.voters.n1 = nowhere"))
        .hasMessageContaining("'nowhere' is neither");
    assertThatThrownBy(() -> read(port, voterElsewhere() + "pekko.library-extensions = []"))
        .hasMessageContaining("with += instead of =");
  }
}
