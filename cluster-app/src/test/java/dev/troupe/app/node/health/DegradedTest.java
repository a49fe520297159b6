package dev.troupe.app.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.ExitCode;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.place.Place;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service that refuses work says so with its remedy. */
@Tag("slow")
@Tag("node")
@Tag("cluster")
class DegradedTest {
  @TempDir static Path data;
  private static NodesInThisJvm nodes;
  private static Place node;

  @BeforeAll
  static void start() {
    NodesInThisJvm.configure(
        data,
        """
        troupe.node.roles = [store, gfs, zookeeper, s3]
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

    Await.until(() -> isDegraded(service));
    assertThat(new Commands(data).run(ExitCode.DEGRADED, "status")).contains(remedy);
    assertThat(Commands.send(node, "GET", "/health/" + service).body()).contains(remedy);
    assertThat(Commands.send(node, "GET", "/health").statusCode()).isEqualTo(200);
    assertThat(Commands.send(node, "GET", "/metrics").body())
        .contains("troupe_service_degraded{service=\"" + service + "\"} 1");

    if (service.equals("gfs")) {
      assertThat(Commands.send(node, "GET", "/health/s3").body()).contains(remedy);
    }
    if (!delete.isEmpty()) {
      run(delete + " /a");
      Await.until(() -> !isDegraded(service));
    }
  }

  @Test
  void aQuorumWithoutRoomDegradesANodeThatHasRoom() {
    DiskBudget budget = DiskBudget.of(nodes.system(0));
    DiskAccount account = budget.forLogged("replicated", () -> 0);
    DiskReport report = new DiskReport(budget);
    assertThat(report.correct("replicated", ServiceStatus.ready()).illness()).isEmpty();

    account.dependsOn(() -> Optional.of("n2 and n3 are full"));
    ServiceStatus status = report.correct("replicated", ServiceStatus.ready());
    assertThat(status.isReady()).isTrue();
    assertThat(status.illness().orElseThrow()).contains("n2 and n3", "add room");
  }

  @Test
  void aNodeThatHoldsItsClientsIsNotReady() throws Exception {
    Users users = Users.get(nodes.system(0));
    users.update(List.of(), false);
    try {
      for (String route : List.of("/health", "/health/gfs")) {
        var answer = Commands.send(node, "GET", route);
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains("list of users", "start a majority");
      }
      assertThat(new Commands(data).run(ExitCode.DEGRADED, "status")).contains("list of users");
    } finally {
      users.update(List.of());
    }
    assertThat(Commands.send(node, "GET", "/health").statusCode()).isEqualTo(200);
  }

  private static void run(String line) {
    new Commands(data).run(ExitCode.OK, line.strip().split(" ", -1));
  }

  private static boolean isDegraded(String service) {
    return Commands.get(node, "/status").path("services").path(service).has("damage");
  }
}
