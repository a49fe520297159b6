package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The roles {@code aurora} and {@code vm} on real processes, which are killed and stopped. */
@Tag("slow")
@Tag("aurora")
@Tag("vm")
@Tag("cluster")
@Tag("processes")
class AuroraAndGuestsTest {
  private static final String SETTINGS =
      """
      troupe.node.roles = [store, gfs]
      troupe.aurora.volume { groups = 2, kept-free = 16 MiB, writer-timeout = 5s, call-timeout = 60s }
      troupe.aurora.sql { unavailable-after = 60s, replica-reads-after = 60s, silent-after = 10s }
      troupe.vm { failure-timeout = 5s, call-timeout = 60s }
      """;

  private static final String HUGE_METHODS = "-XX:-DontCompileHugeMethods";

  @TempDir Path data;

  @Test
  void rowsOutliveTheWriterAndAGuestOutlivesDownAndUp() throws IOException {
    Files.writeString(data.resolve("troupe.conf"), SETTINGS);
    Path program = Files.write(data.resolve("counter.wasm"), WasmLoader.counter());
    try (TestCluster cluster = new TestCluster(data, 3);
        InJvmNodes again = new InJvmNodes(cluster)) {
      assertThat(cluster.executeUp("--with", "aurora,vm").expect(0).out())
          .contains("n1 sql at port " + cluster.node(1).at("/ports/sql"), "n3 hrana at port ");
      assertThat(cluster.processes())
          .hasSize(3)
          .allMatch(node -> TestCluster.names(node, HUGE_METHODS));
      cluster.execute("sql", "CREATE TABLE t AS VALUES (1), (2)").expect(0);
      int writer = number(TestCluster.json(cluster.execute("sql", "status", "--json")), "writer");
      cluster.kill(writer);
      cluster.await("another writer", status -> hasWriterOtherThan(status, "n" + writer));
      cluster.execute("sql", "INSERT INTO t VALUES (4)").expect(0);

      cluster.execute("vm", "run", "" + program, "--port", "0").expect(0);
      assertThat(ask(cluster)).startsWith("count=1 ");
      cluster.down();
      again.up();
      assertThat(cluster.execute("sql", "SELECT sum(column1) AS sum FROM t").expect(0).out())
          .isEqualTo("sum\n7\n(1 row)\n");
      assertThat(ask(cluster)).startsWith("count=2 ");
    }
  }

  private static int number(JsonNode json, String key) {
    return Integer.parseInt(json.path(key).asText().substring(1));
  }

  private static boolean hasWriterOtherThan(JsonNode status, String dead) {
    List<JsonNode> living = status.findValues("aurora");
    return living.size() == 2
        && living.stream()
            .allMatch(
                it -> it.path("ready").asBoolean() && !it.path("writer").asText(dead).equals(dead));
  }

  /** The guest's next answer, at the gateway of its primary's node. */
  private static String ask(TestCluster cluster) throws IOException {
    JsonNode status =
        cluster.await(
            "a protected guest", now -> now.findValuesAsText("state").contains("protected"));
    JsonNode guest = status.findParents("primary").get(0);
    int port = guest.at("/gateways/0/port").asInt();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Cli.LIMIT.toMillis());
      socket.getOutputStream().write('\n');
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    }
  }
}
