package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes come back with empty folders, and are brought in as docs/operate/backup.md says. */
@Tag("soak")
@Tag("raft")
@Tag("processes")
class LostDiskSoak {
  @TempDir Path folder;

  @Test
  void anAcknowledgedWriteOutlivesOneLostDiskAndThenTwo() throws IOException {
    try (TestCluster cluster = new TestCluster(folder, 3).storeOnly()) {
      cluster.up().expect(0);
      cluster.kill(1);
      cluster.write(2, "SET", "word", "kept");
      cluster.kill(2, 3);
      anEmptyNodeElectsNoneThatHasMissedTheWrite(cluster);
      cluster.up().expect(0);
      assertWhole(cluster);
      theLastNodeWithDataIsTrustedOnce(cluster);
      assertWhole(cluster);
    }
  }

  private void anEmptyNodeElectsNoneThatHasMissedTheWrite(TestCluster cluster) throws IOException {
    Place n3 = cluster.place(3);
    String settings = Files.readString(n3.configFile());
    Disk.deleteTree(n3.data());
    Disk.replace(n3.configFile(), settings);
    cluster.startNode(1, Map.of());
    cluster.startNode(3, Map.of());
    cluster.await("n3 says so", status -> isUnknown(status, 3));
    cluster.run("kv", "get", "word", "--timeout=8").expect(3);
    assertThat(cluster.execute("status").expect(3).out())
        .contains("not yet known")
        .doesNotContain("removed");
    assertThat(cluster.execute("members").expect(3).out())
        .contains("AWAY: n2, n3", "n3 counts as away");
    assertThat(n3.logFile()).content().contains("does not know");
    HttpURLConnection health =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + n3.http() + "/health").toURL().openConnection();
    assertThat(health.getResponseCode()).isEqualTo(503);
    assertThat(health.getErrorStream()).asString(UTF_8).contains("not yet known");
  }

  private void theLastNodeWithDataIsTrustedOnce(TestCluster cluster) throws IOException {
    cluster.down();
    Disk.deleteTree(cluster.place(1).data());
    Disk.deleteTree(cluster.place(3).data().resolve("journal"));
    assertThat(cluster.up("--timeout=1").expect(1).err())
        .contains("n1 is missing", "n3/journal is missing", "no majority");
    cluster.await("both wait", status -> isUnknown(status, 1) && isUnknown(status, 3));
    Path common = folder.resolve("troupe.conf");
    String usual = Files.readString(common);
    for (String more : List.of("troupe.raft.membership.trust-unknown-storage = on", "")) {
      Cli.execute("down", "--config", cluster.place(2).configFile().toString()).expect(0);
      Files.writeString(common, usual + more);
      assertThat(cluster.up().expect(0).out()).contains("n1 was up", "n2 started");
    }
  }

  private static boolean isUnknown(JsonNode status, int node) {
    return status.path("nodes").path(node - 1).at("/services/store/unknownStorage").asBoolean();
  }

  private static void assertWhole(TestCluster cluster) {
    assertThat(cluster.execute("members").out()).contains("All 3 voters are there");
    for (int node = 1; node <= 3; node++) {
      assertThat(cluster.get(node, "word")).isEqualTo("kept");
    }
  }

  @Test
  void aMasterWithoutItsJournalDeletesNoChunk(@TempDir Path aside) throws IOException {
    Files.writeString(
        folder.resolve("troupe.conf"),
        "troupe.node.roles = [store, gfs]\ntroupe.gfs.master-node = n1\ntroupe.gfs.master { garbage-delay = 1 ms, keep-deleted = 0 }");
    String text = Files.writeString(aside.resolve("text"), "words").toString();
    try (TestCluster cluster = new TestCluster(folder, 3)) {
      cluster.up().expect(0);
      cluster.run("gfs", "put", text, "/old").expect(0);
      cluster.kill(1);
      Disk.deleteTree(cluster.place(1).data());
      assertThat(cluster.up().expect(0).err()).contains("n1 had the pinned masters");
      cluster.run("gfs", "cat", "/old").expect(1);
      cluster.run("gfs", "put", text, "/new").expect(0);
      assertThat(cluster.execute("status").expect(3).out()).contains("has never had");
      cluster.await("both chunks", status -> replicas(status).equals(List.of(1, 2, 2)));
      cluster.run("gfs", "rm", "/new").expect(0);
      cluster.await(
          "the new one alone is collected", status -> replicas(status).equals(List.of(0, 1, 1)));
    }
  }

  private static List<Integer> replicas(JsonNode status) {
    return status.findValues("gfs").stream().map(gfs -> gfs.path("replicas").asInt(-1)).toList();
  }
}
