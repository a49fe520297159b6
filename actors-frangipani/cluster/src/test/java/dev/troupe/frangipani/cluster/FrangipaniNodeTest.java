package dev.troupe.frangipani.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(240)
@Tag("slow")
@Tag("cluster")
class FrangipaniNodeTest {
  private static final String NO_SERVER = "troupe.cluster.frangipani.server = off";

  private TroupeCluster cluster;

  @AfterEach
  void end() {
    cluster.close();
  }

  @Test
  void filesOutliveTheMastersNodeAndAnIsolatedWorkstation() throws IOException {
    cluster =
        TroupeCluster.ofVoters(3)
            .workers(2)
            .with(FrangipaniNode::get)
            .config("troupe.frangipani { lock.lease = 4 s, petal.down-after = 2 s }")
            .configOfNode(name -> name.startsWith("w") ? NO_SERVER : "")
            .start();
    awaitMap("n1", map -> up(map).size() == 3 && map.degraded() == 0);
    assertThat(on("w1").petal()).isEmpty();
    assertThat(on(cluster.mastersNode()).locks().workstations()).as("mounts at first use").isZero();
    write("w1", "/a", "before");

    cluster.crash(cluster.mastersNode());
    assertThat(Files.readString(path("w2", "/a"))).isEqualTo("before");

    write("w2", "/a", "synced");
    Files.writeString(path("w2", "/unsynced"), "kept");
    cluster.isolate("w2");
    assertThat(Files.readString(path("w1", "/a"))).isEqualTo("synced");
    write("w1", "/a", "latest");
    cluster.heal();
    assertThat(Files.readString(path("w2", "/a"))).isEqualTo("latest");
    on("w2").client().await(FrangipaniClient::sync);
    assertThat(Files.readString(path("w1", "/unsynced"))).isEqualTo("kept");
  }

  /** Nobody would go on in time without the unmount, or without the hint that the node has left. */
  @Test
  void anOrderlyStopUnmountsAndPetalHearsOfIt() throws IOException {
    cluster =
        TroupeCluster.ofVoters(1)
            .workers(2)
            .with(FrangipaniNode::get)
            .config("troupe.frangipani { lock.lease = 1 h, petal.down-after = 1 h }")
            .start();
    awaitMap("n1", map -> up(map).size() == 3 && map.degraded() == 0);
    Files.writeString(path("w2", "/a"), "never synced");
    cluster.stop("w2");
    assertThat(Files.readString(path("w1", "/a"))).isEqualTo("never synced");
  }

  @Test
  void aFourthServerJoinsLaterAndAnotherRetires() throws IOException {
    cluster =
        TroupeCluster.ofVoters(1)
            .workers(3)
            .config("troupe.frangipani.petal.partitions = 4")
            .start();
    List.of("n1", "w1", "w2").forEach(this::on);
    for (int i = 0; i < 20; i++) {
      write("n1", "/" + i, "file " + i);
    }
    on("w3");
    awaitMap("w3", map -> up(map).size() == 4 && map.degraded() == 0);
    assertThat(on("w3").petal().orElseThrow().used()).isPositive();

    for (String node : List.of("w1", "n1")) {
      assertThat(on(node).retire(Await.LIMIT)).succeedsWithin(Await.LIMIT);
    }
    assertThat(on("w2").retire(Duration.ofSeconds(3)))
        .failsWithin(Await.LIMIT)
        .withThrowableThat()
        .withMessageContaining("2 must stay");
    PetalMap map = on("w3").petal().orElseThrow().map();
    assertThat(map.partitions().stream().flatMap(it -> map.up(it.targets()).stream()))
        .as("those that have retired stay empty")
        .allMatch(server -> List.of("w2", "w3").contains(server.address().node()));
    cluster.crash("w1");
    for (int i = 0; i < 20; i++) {
      assertThat(Files.readString(path("w3", "/" + i))).isEqualTo("file " + i);
    }
  }

  @Test
  void theFirstServerOfAClusterThatFormsTakesNoWrite() throws IOException {
    cluster =
        TroupeCluster.ofVoters(1)
            .workers(1)
            .config("troupe.frangipani.workstation.time-limit = 3 s")
            .start();
    on("n1");
    cluster.mastersNode();
    assertThatThrownBy(() -> write("n1", "/a", "one copy")).hasMessageContaining("least-copies");
    assertThat(on("n1").petal().orElseThrow().state()).isEqualTo(PetalStatus.State.REGISTERING);
    on("w1");
    awaitMap("n1", PetalMap::servesAll);
    assertThat(on("n1").petal().orElseThrow().map().leastCopies()).isEqualTo(2);
  }

  private FrangipaniNode on(String node) {
    return cluster.on(node, FrangipaniNode::get);
  }

  private Path path(String node, String name) {
    return on(node).files().getPath(name);
  }

  private void write(String node, String name, String text) throws IOException {
    Files.writeString(path(node, name), text, CREATE, WRITE, SYNC);
  }

  private void awaitMap(String node, Predicate<PetalMap> wanted) {
    FrangipaniNode there = on(node);
    Await.until(() -> wanted.test(there.petal().orElseThrow().map()));
  }

  private static List<Server> up(PetalMap map) {
    return map.servers().stream().filter(Server::up).toList();
  }
}
