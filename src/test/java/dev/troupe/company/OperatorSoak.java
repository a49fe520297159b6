package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.place.Ports;
import dev.troupe.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with all roles that an operator starts by hand. */
@Tag("soak")
@Tag("node")
@Tag("client")
@Tag("processes")
class OperatorSoak {
  @TempDir Path folder;
  private final List<Process> byHand = new ArrayList<>();

  @AfterEach
  void end() {
    byHand.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void filesOutliveTheRemovalOfTheFirstNode() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, 3)) {
      int base = Ports.freeBase(4);
      String members = member(4, "127.0.0.1", base);
      for (int i = 1; i <= 3; i++) {
        members += member(i, "127.0.0.1", cluster.basePort());
      }
      start(4, base, members + "joins = on, data = \"%s\"".formatted(folder.resolve("n4")));
      cluster.up().expect(0);
      cluster.run("gfs", "put", text(), "/text").expect(0);
      cluster.execute("members", "add", "n4", "127.0.0.1:" + (base + 42)).expect(0);
      cluster.execute("members", "remove", "n1").expect(0);
      cluster.await(
          "the masters' group follows the store's",
          status -> {
            JsonNode voters = status.findValue("masters").path("voters");
            return voters.has("n4") && !voters.has("n1");
          });
      cluster.down();

      assertThat(cluster.up().expect(0).err()).contains("removed from the cluster: n1");
      assertThat(cluster.run("gfs", "cat", "/text").expect(0).out()).isEqualTo("a b a\n");
      cluster.run("mr", "wordcount", "/text", "/counts").expect(0);
      cluster.execute("status").expect(0);
      cluster.down();
    }
  }

  @Test
  void nodesOnIpv6WithRelativeFolders() throws Exception {
    Assumptions.assumeTrue(Ports.isFree("::1", 0), "needs IPv6 on loopback");
    Certificates tls = Certificates.ofTheManual(folder);
    int base = Ports.freeBase(2);
    String common =
        member(1, "::1", base)
            + member(2, "::1", base)
            + "redis-tls { certificate = node.pem, key = key.pem }\n";
    String n1 = start(1, base, common + "data = n1");
    String n2 = start(2, base, common + "data = n2");
    Await.until("all is well", Cli.LIMIT, () -> Cli.execute("status", n1).status() == 0);
    assertThat(Cli.execute("status", n1).expect(0).out()).contains("n2");
    Cli.run("kv", "put", "a", "b", "--node=[::1]:" + (base + 20), "--cacert=" + tls.ca()).expect(0);
    Cli.run("gfs", "put", text(), "/text", n2).expect(0);
    for (String node : List.of(n1, n2)) {
      assertThat(Cli.execute("down", node).expect(0).out()).contains("1 of 1 nodes ran");
    }
  }

  private String text() throws Exception {
    return Files.writeString(folder.resolve("text"), "a b a\n").toString();
  }

  private static String member(int i, String host, int base) {
    return "members.n%d { host = \"%s\", cluster-port = %d }\n"
        .formatted(i, host, base + 10 * i + 2);
  }

  /** Starts node i in the test's folder, and returns the option that names it. */
  private String start(int i, int base, String more) throws Exception {
    int port = base + 10 * i;
    String text =
        "troupe.node { name = n%d, ports { redis = %d, http = %d, cluster = %d }\n%s }"
            .formatted(i, port, port + 1, port + 2, more);
    Path file = Files.writeString(folder.resolve("n" + i + ".conf"), text);
    List<String> command = QuickStart.java("-Xmx512m");
    command.addAll(List.of("node", "--config", file.toString()));
    byHand.add(Cli.start(new ProcessBuilder(command).directory(folder.toFile())).process());
    return "--config=" + file;
  }
}
