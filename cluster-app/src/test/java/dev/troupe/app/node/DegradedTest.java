package dev.troupe.app.node;

import static dev.troupe.app.node.NodesInThisJvm.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.ExitCode;
import dev.troupe.app.ops.Place;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A full service says so with its remedy, and its node stays ready. */
@Tag("slow")
class DegradedTest {
  @TempDir static Path data;
  private static NodesInThisJvm nodes;
  private static Place node;

  @BeforeAll
  static void start() {
    NodesInThisJvm.configure(
        data,
        """
        troupe.node.roles = [store, gfs, zookeeper]
        troupe { kv.max-bytes = 1 MiB, zookeeper.max-tree-bytes = 1 MiB, gfs.master.files = 2 }
        """);
    nodes = NodesInThisJvm.prepare(data, 1, 0);
    nodes.up();
    nodes.remember();
    node = nodes.places().get(0);
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  @ParameterizedTest
  @CsvSource({
    "store, kv put, 600000, kv del, delete keys",
    "zookeeper, zk create, 520000, zk rm, delete znodes",
    "gfs, gfs mkdir, 0, '', delete files"
  })
  void aFullServiceIsDegraded(String service, String write, int bytes, String delete, String remedy)
      throws Exception {
    assertThat(isDegraded(service)).isFalse();
    for (String name : List.of(" /a ", " /b ")) {
      run(write + name + "x".repeat(bytes));
    }

    await(() -> isDegraded(service));
    assertThat(new Commands(data).run(ExitCode.DEGRADED, "status")).contains(remedy);
    assertThat(Commands.send(node, "GET", "/health/" + service).body()).contains(remedy);
    assertThat(Commands.send(node, "GET", "/health").statusCode()).isEqualTo(200);
    assertThat(Commands.send(node, "GET", "/metrics").body())
        .contains("troupe_service_degraded{service=\"" + service + "\"} 1");

    if (!delete.isEmpty()) {
      run(delete + " /a");
      await(() -> !isDegraded(service));
    }
  }

  private static void run(String line) {
    new Commands(data).run(ExitCode.OK, line.strip().split(" ", -1));
  }

  private static boolean isDegraded(String service) {
    return Commands.get(node, "/status").path("services").path(service).has("damage");
  }
}
