package dev.troupe.app.node.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file of a node without a vote, by hand and by {@code up}. */
@Tag("node")
@Tag("cluster")
class SeedFileTest {
  @TempDir Path folder;

  private Path file(String name, String keys) throws IOException {
    String text = "troupe.node { name = %s, roles = [gfs], %s }".formatted(name, keys);
    return Files.writeString(folder.resolve(name + ".conf"), text);
  }

  @Test
  void filesThatDifferInTheNameAloneGiveOwnFoldersAndPorts() throws IOException {
    String seeds = "seeds = [\"127.0.0.1:%s\"]".formatted(Ports.freeBase(14) + 12);
    Path file = file("w2", seeds);
    Config one = NodeConfig.load(file("w1", seeds));
    Config two = NodeConfig.load(file);
    try (PortClaim first = PortClaim.of(one, NodeSettings.of(one));
        PortClaim second = PortClaim.of(two, NodeSettings.of(two))) {
      NodeSettings w2 = NodeSettings.of(second.config());
      assertThat(w2.votes()).isFalse();
      assertThat(w2.self().host()).isEqualTo("127.0.0.1");
      assertThat(w2.data()).isEqualTo(folder.resolve("data/w2"));
      assertThat(w2.ports().values())
          .doesNotContainAnyElementsOf(NodeSettings.of(first.config()).ports().values());

      PortClaim.note(w2);
      Place found = NodeFile.cluster(file).places().get(0);
      assertThat(found.http()).isEqualTo(w2.httpPort());
      assertThat(found.data()).isEqualTo(w2.data());
    }
  }

  @Test
  void aValueMayFollowFromOthersOfTheFile() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("node.conf"),
            """
            base = "%s/"${troupe.node.name}
            troupe.node { name = w7, seeds = ["127.0.0.1"], roles = [gfs], data = ${base}/data }
            pekko.cluster.roles += rack-1
            """
                .formatted(folder));
    Config config = NodeConfig.load(file);
    assertThat(NodeSettings.of(config).data()).isEqualTo(folder.resolve("w7/data"));
    assertThat(config.getStringList("pekko.cluster.roles")).containsExactly("rack-1");
  }

  @Test
  void arteryOutlastsTheSignalToStop() throws IOException {
    Config config = NodeConfig.load(file("w1", "seeds = [\"127.0.0.1\"]"));
    assertThat(config.getBoolean("pekko.jvm-shutdown-hooks")).isFalse();
  }

  @Test
  void theSettingsOfAnApplicationsMemberAreRefused() throws IOException {
    Path file = Files.writeString(folder.resolve("node.conf"), "troupe.cluster.data = here");
    assertThatThrownBy(() -> NodeConfig.load(file))
        .isInstanceOf(BadSetting.class)
        .hasMessageContaining("troupe.cluster");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          seeds = ["127.0.0.1:0"]                            | troupe.node.seeds
          seeds = ["a_b"]                                    | troupe.node.seeds
          seeds = ["127.0.0.1"], joins = on                  | troupe.node.joins
          seeds = ["127.0.0.1"], members.w1.host = localhost | troupe.node.members
          seeds = ["127.0.0.1"], host = 0.0.0.0              | troupe.node.tls
          """)
  void aMistakeNamesItsKey(String keys, String key) throws IOException {
    Config config = NodeConfig.load(file("w1", keys));
    assertThatThrownBy(() -> NodeSettings.of(config))
        .isInstanceOf(BadSetting.class)
        .hasMessageContaining(key);
  }

  @Test
  void upGivesFurtherWorkersNamesAndPortsThatNoNodeHasHad() throws IOException {
    ClusterFile two = new ClusterFile(folder, 3, 7400, Optional.empty()).withWorkers(2);
    two.with(two.later().remove("w2").add(Place.of(folder, 7400, 6))).write();
    ClusterFile more = ClusterFile.read(folder).orElseThrow().withWorkers(2);
    assertThat(more.places())
        .map(place -> place.name() + " " + place.redis())
        .containsExactly("n1 7410", "n2 7420", "n3 7430", "w1 7440", "w3 7470", "n6 7460");
    assertThatThrownBy(() -> more.withWorkers(1))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("members remove");

    NodesInThisJvm.configure(folder, "troupe.node.members.n3.roles = [store]");
    Place w3 = more.places().get(4);
    NodeConfigWriter.write(more, w3);
    assertThat(NodeSettings.of(NodeConfig.load(w3.configFile())).votes()).isFalse();
  }
}
