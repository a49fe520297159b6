package dev.troupe.aurora.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.hrana.HranaPort;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.port.Ports;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.testing.Await;
import java.io.File;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** psql and pgbench, with TLS and a password, at a node that forwards to the writer. */
@Tag("slow")
@Timeout(300)
@Tag("client")
@Tag("cluster")
@Tag("processes")
class OutsideClientsTest {
  @TempDir static Path folder;

  private static TroupeCluster cluster;
  private static PostgresPort port;
  private static HranaPort hrana;

  @BeforeAll
  @Timeout(300)
  static void start() throws Exception {
    cluster =
        TroupeCluster.ofVoters(3)
            .config(PortSettings.SECTION + " {" + Ports.secured(folder) + "}")
            // pgbench gives up at a takeover, and loading its tables fills a small machine.
            .config("troupe.aurora.volume.writer-timeout = 30 s")
            .with(AuroraNode::get)
            .start();
    String other = writer(cluster).equals("n1") ? "n2" : "n1";
    port = PostgresPort.bind(cluster.system(other), 0);
    hrana = HranaPort.bind(cluster.system(other), 0);
  }

  /** Once all nodes are ready. */
  static String writer(TroupeCluster cluster) {
    Await.until(
        () ->
            Stream.of("n1", "n2", "n3").allMatch(it -> cluster.on(it, AuroraNode::get).isReady()));
    return cluster.on("n1", AuroraNode::get).volume().role().writer().orElseThrow();
  }

  @AfterAll
  static void portsCloseWithTheirSystem() {
    if (cluster != null) {
      cluster.close();
    }
    if (hrana != null) {
      for (int closed : List.of(port.port(), hrana.port())) {
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), closed).close())
            .isInstanceOf(ConnectException.class);
      }
    }
  }

  @Test
  void psqlRunsAScriptAndCopiesAFile() throws Exception {
    Path csv =
        Files.writeString(folder.resolve("a.csv"), "id,name\r\n1,\"Zoë, \"\"Z\"\"\"\r\n2,\r\n");
    String script =
        """
        CREATE TABLE people (id INTEGER PRIMARY KEY, name TEXT);
        \\copy people from '%s' csv header
        INSERT INTO people VALUES (1, 'again');
        SELECT id, coalesce(name, 'none'), id / 2.0, x'00ff' FROM people;
        \\df
        """;
    Path file = Files.writeString(folder.resolve("a.sql"), script.formatted(csv));

    assertThat(run("psql", "-X", "-At", "-v", "VERBOSITY=verbose", "-f", "" + file, at("replica")))
        .containsSubsequence(
            "CREATE TABLE\nCOPY 2\n",
            "ERROR:  23505: UNIQUE constraint failed: people.id\n",
            "1|Zoë, \"Z\"|0.5|\\x00ff\n2|none|1|\\x00ff\n",
            "the dialect here is SQLite's");
  }

  @Test
  void pgbenchsSumsAgreeInAllItsModes() throws Exception {
    run("pgbench", "-i", "-q", at("db"));
    for (String mode : List.of("simple", "extended", "prepared")) {
      assertThat(run("pgbench", "-c", "4", "-t", "25", "-M", mode, "--max-tries=100", at("db")))
          .contains("actually processed: 100/100");
    }

    // Each run empties the history first.
    String sums =
        "SELECT count(*), sum(abalance) = (SELECT sum(tbalance) FROM pgbench_tellers),"
            + " sum(abalance) = (SELECT sum(bbalance) FROM pgbench_branches), sum(abalance != 0) > 250,"
            + " (SELECT count(*) FROM pgbench_history) FROM pgbench_accounts";
    assertThat(run("psql", "-X", "-Atc", sums, at("db"))).isEqualTo("100000|1|1|1|100\n");
  }

  private static String at(String database) {
    return "host=localhost port=%s user=u password=%s dbname=%s sslmode=verify-full sslrootcert=%s"
        .formatted(port.port(), Ports.PASSWORD, database, Ports.PEM.resolve("localhost.pem"));
  }

  private static String run(String program, String... arguments) throws Exception {
    boolean installed =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(it -> Files.isExecutable(Path.of(it, program)));
    String why = program + " is missing: scripts/install-test-tools";
    assertThat(installed || !"true".equals(System.getenv("CI"))).as(why).isTrue();
    assumeTrue(installed, why);

    List<String> words = new ArrayList<>(List.of(program));
    words.addAll(List.of(arguments));
    Path out = folder.resolve("out");
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C");
    Process process = builder.redirectOutput(out.toFile()).start();
    try {
      assertThat(process.waitFor(240, TimeUnit.SECONDS)).as("%s ends", program).isTrue();
      assertThat(process.exitValue()).as(Files.readString(out)).isZero();
      return Files.readString(out);
    } finally {
      process.destroyForcibly();
    }
  }
}
