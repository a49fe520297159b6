package dev.troupe.app.node;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.json.Json;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.LocalHttp;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes without a vote beside running voters, as their operator sees them. */
@Tag("slow")
@Tag("node")
@Tag("cluster")
class NonVotersTest {
  private static final String WITH_FILES = "troupe.node.roles = [store, gfs]\n";

  @TempDir Path data;
  @TempDir Path here;
  private NodesInThisJvm nodes;
  private int basePort;

  @AfterEach
  void stop() throws Exception {
    nodes.stop();
  }

  /** Starts the voters alone; the workers play the given roles. */
  private void startVoters(int voters, int workers, String common, String roles)
      throws IOException {
    NodesInThisJvm.configure(data, common);
    nodes = NodesInThisJvm.prepare(data, voters, workers);
    basePort = nodes.places().get(0).redis() - Place.PORTS_A_NODE;
    // The commands know only the voters, as on machines of their own.
    new ClusterFile(data, voters, basePort, Optional.empty()).write();
    for (Place worker : nodes.places().subList(voters, voters + workers)) {
      Files.writeString(worker.configFile(), "troupe.node.roles = " + roles + "\n", APPEND);
    }
    for (int voter = 0; voter < voters; voter++) {
      nodes.start(voter);
    }
    awaitWell(voters);
  }

  private record Said(int status, String text) {}

  private Said run(String line, Object... more) {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    for (Object word : more) {
      words.add(word.toString());
    }
    words.add("--data=" + data);
    StringWriter text = new StringWriter();
    int status =
        MainInThisJvm.run(
            new PrintWriter(text, true), new PrintWriter(text, true), words.toArray(String[]::new));
    return new Said(status, text.toString());
  }

  private String troupe(int status, String line, Object... more) {
    Said said = run(line, more);
    assertThat(said.status()).as("%s: %s", line, said.text()).isEqualTo(status);
    return said.text();
  }

  private void awaitWell(int count) {
    try {
      Unhurried.until(
          () -> {
            Said said = run("status --json");
            return said.status() == 0 && said.text().split("\"reachable\"", -1).length == count + 1;
          });
    } catch (AssertionError e) {
      throw new AssertionError("not " + count + " well nodes:\n" + run("status").text(), e);
    }
  }

  private static JsonNode status(Place node, String pointer) {
    return LocalHttp.get(node.http(), "/status", Duration.ofSeconds(10))
        .map(status -> status.at(pointer))
        .orElse(MissingNode.getInstance());
  }

  private JsonNode status(int node, String pointer) {
    return status(nodes.places().get(node), pointer);
  }

  private Path putFile(int replicas) throws IOException {
    byte[] bytes = new byte[3 << 17];
    new Random(1).nextBytes(bytes);
    Path original = Files.write(here.resolve("original"), bytes);
    troupe(0, "gfs put --chunk-size=131072 --replication=" + replicas, original, "/file");
    return original;
  }

  private void assertWhole(Path original) throws IOException {
    troupe(0, "gfs get /file", here.resolve("copy"));
    assertThat(Files.mismatch(here.resolve("copy"), original)).isEqualTo(-1);
  }

  @Test
  void theyJoinHoldChunksStayVisibleWhenDeadAndRetire() throws Exception {
    startVoters(3, 2, WITH_FILES, "[gfs]");
    nodes.start(3);
    nodes.start(4);
    awaitWell(5);
    assertThat(status(0, "/services/masters/voters").fieldNames())
        .toIterable()
        .containsExactly("n1", "n2", "n3");
    assertThat(troupe(0, "status")).containsPattern("w1 .* non-voter");
    Path original = putFile(5);
    assertThat(troupe(0, "gfs locations /file")).contains("w1", "w2");
    assertThat(troupe(1, "members add w1 127.0.0.1:" + nodes.places().get(3).cluster()))
        .contains("joins by itself");

    // The dead one must not keep a voter out, and is missed after the cluster has downed it.
    nodes.stop(4);
    nodes.stop(0);
    nodes.start(0);
    Unhurried.until(() -> status(0, "/cluster/self").asText().equals("Up"));
    Unhurried.until(
        () -> status(0, "/cluster/members").size() == 4 && nodes.anyLeader().isPresent());
    assertThat(troupe(3, "status")).containsPattern("w2 .* unreachable");
    JsonNode members = Json.MAPPER.readTree(troupe(0, "members --json"));
    assertThat(members.path("nonVoters").fieldNames()).toIterable().containsExactly("w1", "w2");
    assertThat(members.path("missing").toString()).isEqualTo("[\"w2\"]");

    assertThat(troupe(0, "members remove w2")).contains("may be switched off");
    assertThat(troupe(0, "members remove w1")).contains("may be switched off");
    Unhurried.until(
        () -> status(3, "/services/cluster/problem").asText().contains("w1 was removed"));
    awaitWell(3);
    assertWhole(original);

    troupe(0, "members remove w1 --cancel");
    awaitWell(4);
  }

  @Test
  @Tag("soak")
  void thirtyJoinAndFollowARestartOfAllVoters() throws Exception {
    startVoters(3, 30, WITH_FILES, "[gfs]");
    for (int worker = 3; worker < 33; worker++) {
      nodes.start(worker);
    }
    awaitWell(33);
    Path original = putFile(3);
    for (int voter = 0; voter < 3; voter++) {
      nodes.stop(voter);
    }
    for (int voter = 0; voter < 3; voter++) {
      nodes.start(voter);
    }
    awaitWell(33);
    assertWhole(original);
  }

  @Test
  void itFollowsANewClusterAndReturnsWhenDownedOrQuarantined() throws Exception {
    startVoters(1, 1, WITH_FILES + "troupe.gfs.master-node = n1", "[gfs]");
    nodes.start(1);
    awaitWell(2);
    assertThat(status(1, "/services/gfs/master").asText()).isEqualTo("n1");

    nodes.down(0, 1);
    nodes.awaitReady(1, 2);
    nodes.quarantine(0, 1);
    nodes.awaitReady(1, 3);
    assertThat(nodes.generation(0)).isEqualTo(1);

    nodes.stop(0);
    nodes.start(0);
    nodes.awaitReady(1, 4);
    awaitWell(2);
  }

  @Test
  void aNodeWithMembersAndWithoutTheStoreServesAndLeavesNoLearner() throws Exception {
    startVoters(1, 0, WITH_FILES, "");
    ClusterFile two = new ClusterFile(data, 2, basePort, Optional.empty());
    Place n2 = two.places().get(1);
    NodeConfigWriter.write(two, n2);
    Files.writeString(
        n2.configFile(), "troupe.node { joins = on, members.n2.roles = [gfs] }\n", APPEND);
    nodes.begin(1, n2);
    Unhurried.until(() -> status(n2, "/ready").asBoolean());

    assertThat(troupe(1, "members add n7 127.0.0.1:" + n2.cluster())).contains("is n2, not n7");
    assertThat(troupe(0, "members add n2 127.0.0.1:" + n2.cluster())).contains("without a vote");
    assertThat(status(0, "/groups/0/learners")).isEmpty();
    awaitWell(2);
    putFile(2);
    assertThat(troupe(0, "gfs locations /file")).contains("n2");
  }

  @Test
  void anAdditionThatFailsLeavesNoLearner() throws Exception {
    startVoters(1, 0, "troupe.node.roles = [store]", "");
    String nobody = "127.0.0.1:" + Place.of(data, basePort, 2).cluster();
    troupe(1, "members add n2 --timeout=1", nobody);
    Await.until(() -> status(0, "/groups/0/learners").has("n2"));
    Unhurried.until(() -> !status(0, "/groups/0/learners").has("n2"));
    troupe(0, "status");

    Place n2 = nodes.join();
    troupe(0, "members add n2 127.0.0.1:" + n2.cluster());
  }
}
