package dev.troupe.app.node.services;

import static dev.troupe.app.node.Commands.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.local.AddedRoles;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.craq.Craq;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.Key;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The role {@code craq} on nodes. */
@Timeout(300)
@Tag("craq")
@Tag("cluster")
class CraqServiceTest {
  @TempDir Path folder;

  @Test
  void addedRolesReachVotersAndWorkers() throws IOException {
    ClusterFile cluster = new ClusterFile(folder, 1, 9000, Optional.empty()).withWorkers(1);
    Place voter = cluster.places().get(0);
    assertThat(settings(cluster, voter).roles()).doesNotContain("craq");

    AddedRoles.add(folder, List.of("craq"));

    assertThat(settings(cluster, voter).roles()).contains("craq", "zookeeper");
    assertThat(settings(cluster, cluster.places().get(1)).roles()).contains("craq", "gfs");
  }

  @Test
  void upRefusesARoleThatCouldNotStart() {
    assertThat(troupe(ExitCode.USAGE, "up", "--with", "crack"))
        .contains("takes aurora, craq, ", "not crack");
    NodesInThisJvm.configure(folder, "troupe.node.roles = [store]");
    assertThat(troupe(ExitCode.USAGE, "up", "--with", "craq")).contains("craq needs gfs");
    assertThat(AddedRoles.read(folder)).isEmpty();
  }

  @Test
  @Tag("slow")
  void workersHoldChainsUnderAVoterWithoutTheRoleAndARemovalDrainsOne() throws Exception {
    NodesInThisJvm.configure(
        folder,
        """
        troupe.node { roles = [store, gfs], with = [craq], members.n1.roles = [store, gfs] }
        troupe.craq { chains = 8, copies = 1, lease = 3s, call-timeout = 60s, kept-free = 16 MiB }
        troupe.craq.memcached.order-across-keys = off
        """);
    NodesInThisJvm nodes = NodesInThisJvm.prepare(folder, 1, 2);
    nodes.remember();
    try {
      for (int node = 0; node < 3; node++) {
        nodes.start(node);
      }
      Place stays = nodes.places().get(1);
      Await.until(
          () -> {
            JsonNode now = get(stays, "/chains");
            return now.path("settled").asBoolean()
                && now.findValuesAsText("node").containsAll(List.of("w1", "w2"));
          });
      StringBuilder sets = new StringBuilder();
      StringBuilder gets = new StringBuilder("get");
      for (int key = 0; key < 50; key++) {
        sets.append("set k").append(key).append(" 0 0 1\r\nv\r\n");
        gets.append(" k").append(key);
      }
      assertThat(send(stays, sets.toString())).isEqualTo("STORED\r\n".repeat(50));
      assertThat(get(stays, "/status").at("/services/craq/manager").asText()).isEqualTo("n1");
      assertThat(get(stays, "/status").at("/services/craq/warning").isNull()).isTrue();
      assertThat(get(stays, "/page/chains/all").path("chains")).hasSize(8);
      assertThat(troupe(ExitCode.OK, "chains")).contains("EPOCH").containsPattern("w2: [1-8] ");
      assertThat(troupe(ExitCode.FAILED, "chains", "drain", "w9")).contains("knows no node w9");

      troupe(ExitCode.OK, "members", "remove", "w2");
      nodes.stop(2);

      assertThat(send(stays, gets + "\r\n").lines().filter("v"::equals)).hasSize(50);
      assertThat(troupe(ExitCode.OK, "chains")).contains("w1: 8 chains");
      backUpAndRestore(stays);
    } finally {
      nodes.stop();
    }
  }

  @Test
  @Tag("slow")
  void aBackupWorksWhereThePortDemandsCertificatesAndNobodyElseReadsTheItems() throws Exception {
    Path pem = Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toRealPath();
    NodesInThisJvm.configure(
        folder,
        """
        troupe.node { roles = [store, gfs], with = [craq] }
        troupe.craq { chains = 2, lease = 2s, call-timeout = 60s, kept-free = 16 MiB }
        troupe.craq.memcached {
          certificate = "PEM/localhost.pem", key = "PEM/ec.key", client-ca = "PEM/ca.pem"
        }
        """
            .replace("PEM", pem.toString()));
    NodesInThisJvm nodes = NodesInThisJvm.prepare(folder, 1, 0);
    nodes.remember();
    try {
      nodes.start(0);
      Place node = nodes.places().get(0);
      Await.until(() -> get(node, "/chains").path("settled").asBoolean());
      assertThat(get(node, "/status").at("/services/craq/warning").asText())
          .isEqualTo("2 chains have fewer than 3 copies");
      Craq craq = CraqNode.get(nodes.system(0)).client();
      Key key = Key.of("session");
      craq.set(key, new byte[] {7}).toCompletableFuture().join();

      Path backup = folder.resolve("backup");
      assertThat(troupe(ExitCode.OK, "backup", "--only", "craq", "" + backup)).contains("1 items");
      craq.delete(key).toCompletableFuture().join();
      troupe(ExitCode.OK, "restore", "--resume", "" + backup);
      assertThat(craq.get(key).toCompletableFuture().join().orElseThrow().value()).containsOnly(7);

      Path secret = node.data().resolve("craq.secret");
      assertThat(Files.getPosixFilePermissions(secret))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      Files.writeString(secret, "0".repeat(64));
      assertThat(troupe(ExitCode.FAILED, "restore", "--resume", "" + backup))
          .contains("need the file craq.secret");
      troupe(ExitCode.OK, "restore", "--abandon");
      Files.delete(secret);
      assertThat(troupe(ExitCode.FAILED, "backup", "--only", "craq", "" + backup))
          .contains("need the file craq.secret");
    } finally {
      nodes.stop();
    }
  }

  /** With more items than a page of a chain has, and with the largest one. */
  private void backUpAndRestore(Place node) throws IOException {
    String large = "x".repeat(1 << 20) + "\r\n";
    StringBuilder sets = new StringBuilder("set large 7 3600 1048576\r\n" + large);
    for (int key = 0; key < 9_000; key++) {
      sets.append("set n").append(key).append(" 0 0 1 noreply\r\nv\r\n");
    }
    assertThat(send(node, sets.toString())).isEqualTo("STORED\r\n");
    Path backup = folder.resolve("backup");

    assertThat(troupe(ExitCode.OK, "backup", "--only", "craq", "" + backup))
        .contains("9,051 items");
    assertThat(troupe(ExitCode.FAILED, "restore", "" + backup)).contains("craq has items");
    send(node, "flush_all\r\nset k1 0 0 3\r\nnew\r\n");
    troupe(ExitCode.OK, "restore", "--resume", "" + backup);

    assertThat(send(node, "get k1 n8999\r\n")).contains("\r\nnew\r\n", "VALUE n8999 0 1");
    assertThat(send(node, "get large\r\n")).startsWith("VALUE large 7 1048576\r\n" + large);
    assertThat(troupe(ExitCode.OK, "backup", "--only", "craq", "" + backup))
        .contains("9,051 items");
    byte[] bytes = Files.readAllBytes(backup.resolve("craq.gz"));
    bytes[bytes.length - 6]++;
    Files.write(backup.resolve("craq.gz"), bytes);
    assertThat(troupe(ExitCode.FAILED, "restore", "--check", "" + backup)).contains("is damaged");
  }

  private static NodeSettings settings(ClusterFile cluster, Place place) {
    NodeConfigWriter.write(cluster, place);
    return NodeSettings.of(NodeConfig.load(place.configFile()));
  }

  private static String send(Place node, String commands) throws IOException {
    int port = get(node, "/status").at("/ports/memcached").asInt();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(90_000);
      socket.getOutputStream().write((commands + "quit\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private String troupe(int status, String... words) {
    return new Commands(folder).run(status, words);
  }
}
