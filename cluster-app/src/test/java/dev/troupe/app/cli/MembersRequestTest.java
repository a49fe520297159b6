package dev.troupe.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.status.ClusterFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code troupe members} makes of a node's answers. n1 leads, n2 follows, n3 is away. */
@Tag("slow")
class MembersRequestTest {
  private static final String DONE = "200 {\"voters\": {\"n1\": \"\", \"n2\": \"\"}}";
  private static final String ELECTION = "504 {\"error\": \"perhaps done: it stepped down\"}";
  private static final String NO_LEADER = "503 {\"error\": \"nobody leads\"}";
  private static final String NOT_TAKEN = "409 {\"error\": \"it did not take over\"}";

  @TempDir Path folder;
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final StringWriter err = new StringWriter();
  private volatile List<String> answers = List.of();
  private volatile long followersCommit = 7;

  @BeforeEach
  void startTwoOfThree() throws IOException {
    ClusterFile cluster = new ClusterFile(folder, 3, Ports.freeBase(3), Optional.empty());
    cluster.write();
    for (Place place : cluster.places().subList(0, 2)) {
      Files.createDirectories(place.data());
      HttpServer server =
          HttpServer.create(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), place.http()), 0);
      server.createContext("/status", exchange -> answer(exchange, "200 " + status(place)));
      server.createContext("/nodes", exchange -> answer(exchange, "200 {}"));
      server.createContext(
          "/members",
          exchange -> {
            asked.add(Json.MAPPER.readTree(exchange.getRequestBody()).path("change").asText());
            answer(exchange, answers.get(Math.min(asked.size(), answers.size()) - 1));
          });
      server.start();
      servers.add(server);
    }
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  private ObjectNode status(Place place) {
    boolean leads = place.name().equals("n1");
    ObjectNode status = Json.MAPPER.createObjectNode();
    status.put("name", place.name()).put("pid", 1).put("data", place.data().toString());
    ObjectNode group = status.putArray("groups").addObject();
    group.put("group", "kv").put("member", place.name()).put("term", 2).put("leader", "n1");
    group.put("role", leads ? "leader" : "follower").put("commit", leads ? 7 : followersCommit);
    group.putObject("voters").put("n1", "").put("n2", "").put("n3", "");
    return status;
  }

  private static void answer(HttpExchange exchange, String statusAndBody) throws IOException {
    byte[] body = statusAndBody.substring(4).getBytes(UTF_8);
    exchange.sendResponseHeaders(Integer.parseInt(statusAndBody.substring(0, 3)), body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  /** The last answer is repeated. */
  private int members(String line, String... inTurn) {
    answers = List.of(inTurn);
    asked.clear();
    List<String> words = new ArrayList<>(List.of(("members " + line).split(" ", -1)));
    words.add("--data=" + folder);
    return MainInThisJvm.run(
        new PrintWriter(new StringWriter()),
        new PrintWriter(err, true),
        words.toArray(String[]::new));
  }

  private static String progress(String state, int chunks) {
    return """
        200 {"mayLeave": false, "begun": true, "progress": "gfs: %2$d chunks",
          "services": {"gfs": {"state": "%1$s", "progress": "%2$d chunks"}}}"""
        .formatted(state, chunks);
  }

  private static String moving(int chunks) {
    return progress("moving", chunks);
  }

  @Test
  void aChangeOutlastsAnElection() {
    assertThat(members("transfer n2", ELECTION, NO_LEADER, NOT_TAKEN, DONE)).isZero();
    assertThat(asked).hasSize(4);
    assertThat(members("add n4 127.0.0.1:1", ELECTION, NO_LEADER, DONE)).isZero();
    assertThat(asked).hasSize(3);
  }

  @Test
  void writesAreNotHeldBackAgainForAVoterThatCannotLead() {
    assertThat(members("transfer n3", NOT_TAKEN, DONE)).isEqualTo(ExitCode.FAILED);
    followersCommit = 3;
    assertThat(members("transfer n2", NOT_TAKEN, DONE)).isEqualTo(ExitCode.FAILED);
    assertThat(asked).hasSize(1);
  }

  @Test
  void aRefusedChangeIsNotRepeated() {
    assertThat(members("add n4 127.0.0.1:1", "409 {\"error\": \"no\"}", DONE))
        .isEqualTo(ExitCode.FAILED);
  }

  @Test
  void statusThreeMeansThatNothingHasBegun() {
    assertThat(members("transfer n2 --timeout=1", NO_LEADER)).isEqualTo(ExitCode.DEGRADED);
    assertThat(members("transfer n2 --timeout=1", ELECTION, NO_LEADER)).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString()).contains("perhaps done");
  }

  @Test
  void aRemovalMayTakeLongerThanItsTimeoutWhileItAdvances() {
    String[] steps = {
      moving(5), moving(4), moving(3), moving(2), moving(1), "200 {\"mayLeave\": true}", DONE
    };
    assertThat(members("remove n2 --timeout=1", steps)).isZero();
    assertThat(asked).hasSize(7).endsWith("retire", "remove");
    assertThat(err.toString()).contains("retiring n2: gfs: 5 chunks", "may be switched off");
  }

  @Test
  void aRemovalThatStandsStillRemovesNothing() {
    assertThat(members("remove n2 --timeout=1", moving(5))).isEqualTo(ExitCode.FAILED);
    assertThat(asked).containsOnly("retire");
    assertThat(err.toString()).contains("n2 is not removed", "gfs: 5 chunks", "--cancel");
  }

  @Test
  void changingWordsAreNoProgress() {
    List<String> waits = new ArrayList<>();
    List<String> circles = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      waits.add(progress("waiting", i));
      circles.add(moving(5 + i % 2));
    }
    for (List<String> steps : List.of(waits, circles)) {
      assertThat(members("remove n2 --timeout=1", steps.toArray(String[]::new)))
          .isEqualTo(ExitCode.FAILED);
      assertThat(asked).hasSizeLessThan(10);
    }
  }

  @Test
  void aRemovalThatHasBegunNeverEndsWithStatusThree() {
    assertThat(members("remove n2 --timeout=1", moving(5), NO_LEADER)).isEqualTo(ExitCode.FAILED);
    assertThat(err.toString()).contains("nobody leads", "--cancel");
  }
}
