package dev.troupe.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.ClusterOptions;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.status.ClusterFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Commands on a machine that has one node, n2, in a folder that is not called like it. The other
 * machines are addresses of loopback, where nobody is.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Tag("slow")
@Tag("processes")
class OwnMachineTest {

  private static final String OTHERS =
      """
      {"name": "n1", "pid": 7, "data": "/var/lib/troupe", "host": "127.0.0.11",
       "ports": {"redis": 7410, "http": 7411, "cluster": 7412, "data": 7413},
       "groups": [{"group": "kv", "member": "n1", "role": "leader", "term": 3, "leader": "n1",
         "commit": 9, "applied": 9, "voters": %s}]},
      {"name": "n3", "host": "127.0.0.13", "reachable": false,
       "ports": {"redis": 7410, "http": 7411, "cluster": 7412, "data": 7413}}
      """;

  private static final String VOTERS =
      """
      {"n1": "pekko://troupe@127.0.0.11:7412", "n2": "pekko://troupe@127.0.0.12:7412",
       "n3": "pekko://troupe@127.0.0.13:7412"}""";

  private static final String OWN =
      """
      , "host": "127.0.0.12", "config": "%s",
      "groups": [{"group": "kv", "member": "n2", "role": "follower", "term": 3, "leader": "n1",
        "commit": 9, "applied": 8, "voters": %s}]""";

  @TempDir Path folder;

  private final int base = Ports.freeBase(ClusterFile.MAX_NODES);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Path config;
  private FakeNode node;

  @BeforeEach
  void start() throws IOException {
    Place usual = Place.of(folder, base, 1);
    Path data = folder.resolve("var/lib/troupe");
    config = folder.resolve("node.conf");
    Files.writeString(folder.resolve("password"), "secret\n");
    Files.writeString(
        config,
        """
        troupe.node {
          name = n2, data = "%s", redis-password-file = "%s"
          ports { redis = %d, http = %d }
          members { n1.host = 127.0.0.11, n2.host = 127.0.0.1, n3.host = 127.0.0.13 }
        }
        """
            .formatted(data, folder.resolve("password"), usual.redis(), usual.http()));
    node =
        FakeNode.start(
            new Place("n2", data, usual.redis(), usual.http(), 7412),
            OWN.formatted(config, VOTERS).replace('\n', ' '),
            OTHERS.formatted(VOTERS).replace('\n', ' '));
  }

  @AfterEach
  void end() {
    node.close();
  }

  private int run(String line) {
    return MainInThisJvm.run(
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        line.replace("FILE", config.toString())
            .replace("HTTP", "127.0.0.1:" + node.place().http())
            .replace("PORT", "" + node.place().http())
            .replace("BASE", "" + base)
            .split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--config FILE", "--node HTTP", "--base-port BASE"})
  void statusShowsTheWholeCluster(String which) throws Exception {
    assertThat(run("status --json " + which)).as(err.toString()).isEqualTo(ExitCode.DEGRADED);
    JsonNode nodes = Json.MAPPER.readTree(out.toString()).path("nodes");
    assertThat(nodes.findValuesAsText("name")).containsExactly("n2", "n1", "n3");
    assertThat(nodes.at("/0/pid").asLong()).isEqualTo(node.pid());
    assertThat(nodes.at("/0/groups/0/lag").asLong()).isEqualTo(1);
    assertThat(nodes.at("/1/pid").asLong()).isEqualTo(7);
    assertThat(nodes.at("/1/data").asText()).isEqualTo("/var/lib/troupe");
    assertThat(nodes.at("/2/reachable").asBoolean(true)).isFalse();
  }

  @Test
  void withoutAnyOptionItIsFoundAtTheUsualPorts() {
    int status =
        new CommandLine(new StatusCommand(new ClusterOptions(folder.resolve("usual"), base)))
            .setOut(new PrintWriter(out, true))
            .execute();
    assertThat(status).isEqualTo(ExitCode.DEGRADED);
    assertThat(out.toString())
        .containsPattern("n1 .*127.0.0.11:7410")
        .containsPattern("n3 .*unreach");
  }

  @Test
  void membersWarnsOfAVoterThatIsAway() {
    assertThat(run("members --config FILE")).as(err.toString()).isEqualTo(ExitCode.OK);
    assertThat(out.toString())
        .containsPattern("n1 +voter +leads")
        .contains("AWAY: n3, of 3 voters: none more may fail");
  }

  @Test
  void theStoreIsAskedWithThePasswordOfTheNodesOwnFile() throws IOException {
    assertThat(run("kv get key --timeout 1 --config FILE")).isEqualTo(ExitCode.NOBODY);
    assertThat(err.toString())
        .contains("n2 (127.0.0.1:%d), n1 (127.0.0.11:".formatted(node.place().redis()));
    Files.delete(folder.resolve("password"));
    assertThat(run("kv get key --timeout 1 --config FILE")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("cannot read " + folder.resolve("password"));
  }

  @Test
  void downStopsThisNodeAlone() throws Exception {
    assertThat(run("down --config FILE")).as(err.toString()).isEqualTo(ExitCode.OK);
    assertThat(out.toString()).contains("1 of 1 nodes ran");
    assertThat(node.hasEnded()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status --node 127.0.0.2:PORT", // where HTTP never is
        "status --node PORT",
        "status --config FILE --base-port BASE",
        "status --config FILE --node HTTP",
        "members --config FILE.none",
      })
  void whatCannotBeMeantIsWrongUsage(String line) {
    assertThat(run(line)).as(line).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).startsWith("troupe: --");
  }

  @Test
  void downFindsANodeWhoseDataIsRelativeToAnotherFolder() throws Exception {
    Files.writeString(config, Files.readString(config) + "troupe.node.data = var/lib/troupe");
    Path copy = Files.copy(config, folder.resolve("another.conf"));
    assertThat(run("down --config " + copy)).isEqualTo(ExitCode.NOBODY);
    assertThat(node.isAlive()).isTrue();
    assertThat(run("down --config FILE")).as(err.toString()).isEqualTo(ExitCode.OK);
    assertThat(node.hasEnded()).isTrue();
  }
}
