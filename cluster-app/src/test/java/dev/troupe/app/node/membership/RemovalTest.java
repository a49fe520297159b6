package dev.troupe.app.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.Unhurried;
import dev.troupe.app.node.masters.MasterGroup;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.LocalHttp;
import dev.troupe.raft.Raft;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with files of one, two and three replicas leave one after the other. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("node")
@Tag("cluster")
class RemovalTest {
  private static final Duration LIMIT = MembersClient.MOST_LIMIT;
  private static final int CHUNK = 128 << 10;

  @TempDir static Path data;
  @TempDir static Path here;
  private static NodesInThisJvm nodes;
  private static Path original;
  private static Path shared;

  @BeforeAll
  static void start() throws IOException {
    NodesInThisJvm.configure(data, "troupe.node.roles = [store, gfs, frangipani]");
    nodes = new NodesInThisJvm(data, 3, AllServices::start);
    nodes.remember();
    awaitWell();
    original = write("original", 12 * CHUNK);
    shared = write("shared", 12 << 20); // Petal places each mebibyte by itself
    for (int replicas = 1; replicas <= 3; replicas++) {
      troupe(
          0,
          "gfs put --chunk-size=" + CHUNK + " --replication=" + replicas,
          original,
          "/r" + replicas);
    }
    troupe(0, "fs put", shared, "/shared");
  }

  private static Path write(String name, int length) throws IOException {
    byte[] bytes = new byte[length];
    new Random(1).nextBytes(bytes);
    return Files.write(here.resolve(name), bytes);
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  private record Said(int status, String text) {}

  private static Said run(String line, Object... more) {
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

  private static String troupe(int status, String line, Object... more) {
    Said said = run(line, more);
    assertThat(said.status()).as("%s: %s", line, said.text()).isEqualTo(status);
    return said.text();
  }

  private static void awaitWell() {
    Unhurried.until(() -> run("status").status() == 0);
  }

  private static JsonNode status(int node, String pointer) {
    return LocalHttp.get(nodes.places().get(node).http(), "/status", LIMIT)
        .map(status -> status.at(pointer))
        .orElse(MissingNode.getInstance());
  }

  private static int partitionsOf(String node) {
    return status(0, "/services/frangipani/partitionsByNode/" + node).asInt(-1);
  }

  private static void assertAllFilesAreWhole() throws IOException {
    for (String get : List.of("gfs get /r1", "gfs get /r2", "gfs get /r3", "fs get /shared")) {
      Path copy = here.resolve("copy");
      troupe(0, get, copy);
      assertThat(Files.mismatch(copy, get.startsWith("fs") ? shared : original))
          .as(get)
          .isEqualTo(-1);
      Files.delete(copy);
    }
  }

  @Test
  @Order(1)
  void aDeadNodeWithTheOnlyCopiesIsNotRemovedNorALiveOneThatTheMajorityNeeds() throws Exception {
    assertThat(troupe(0, "gfs locations /r1")).contains("n3");
    nodes.stop(2);
    Unhurried.until(
        () -> run("members").text().contains("AWAY: n3") && nodes.anyLeader().isPresent());
    assertThat(troupe(1, "members remove n3 --timeout=10")).contains("n3 is not removed", "/r1");
    assertThat(troupe(3, "members remove n2 --timeout=2")).contains("no majority while n3");
    nodes.start(2);
    awaitWell();
    troupe(0, "members remove n3 --cancel");
    Unhurried.until(() -> partitionsOf("n3") == 16);
    assertAllFilesAreWhole();
  }

  @Test
  @Order(2)
  void aRetirementOutlivesTheMasters() throws Exception {
    Place n4 = nodes.join();
    troupe(0, "members add n4 127.0.0.1:" + n4.cluster());
    awaitWell();
    Unhurried.until(() -> partitionsOf("n4") > 0);
    Await.until(
        () ->
            new MembersClient()
                .post(nodes.places().get(0), "/members", MembersClient.retire("n3"), LIMIT)
                .at("/services/gfs/state")
                .asText()
                .matches("moving|done"));

    String next = status(0, "/services/masters/active").asText().equals("n1") ? "n2" : "n1";
    long term = status(0, "/services/masters/term").asLong();
    Raft.get(nodes.system(0)).transferLeadership(MasterGroup.NAME, Optional.of(next), LIMIT);
    Unhurried.until(() -> status(0, "/services/masters/term").asLong() > term);

    // Nobody asks again: the next masters know from their journal.
    Unhurried.until(() -> partitionsOf("n3") == 0);
    troupe(0, "gfs put", original, "/later");
    assertThat(troupe(0, "gfs locations /later")).doesNotContain("n3");
  }

  @Test
  @Order(3)
  void aRemovedNodeMayBeSwitchedOffAtOnce() throws Exception {
    assertThat(troupe(0, "members remove n3")).contains("may be switched off");
    nodes.stop(2);
    assertAllFilesAreWhole();
    assertThat(troupe(0, "members remove n9")).contains("no node n9").doesNotContain("switched");
  }

  @Test
  @Order(4)
  void soItIsForAScriptThatPostsTheRemoval() throws Exception {
    JsonNode group =
        new MembersClient()
            .post(nodes.places().get(0), "/members", MembersClient.remove("n2"), LIMIT);
    nodes.stop(1);
    assertThat(group.path("voters").fieldNames()).toIterable().containsExactly("n1", "n4");
    assertAllFilesAreWhole();
  }
}
