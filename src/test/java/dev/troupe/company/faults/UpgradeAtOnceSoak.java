package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Three nodes of a release before 0.6, which can be upgraded only all at once. */
@Tag("soak")
@EnabledIfSystemProperty(
    named = "upgrade.from",
    matches = ".+",
    disabledReason = "scripts/soak upgrade-0.5 runs this")
@Tag("promises")
@Tag("processes")
class UpgradeAtOnceSoak {
  private final Path old = Path.of(System.getProperty("upgrade.from"));
  private final Path next = Path.of(System.getProperty("upgrade.to"));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void aNewNodeEndsBesideOldOnesAndAllStartAfterAStop() throws Exception {
    try (Trio trio = new Trio(folder).withAllSystems()) { // 0.1 knows no roles
      Trio.ALL.forEach(node -> trio.startFrom(old, node));
      trio.awaitWhole();
      try (Jedis store = connect(trio, 0)) {
        store.set("kept", "yes");
      }

      stop(trio, 0);
      trio.startFrom(next, 0);
      trio.process(0).awaitExit(Trio.LIMIT);
      assertThat(trio.process(0).lines().toString())
          .contains("runs an older Troupe", "Stop all nodes");

      trio.awaitLeader();
      try (Jedis store = connect(trio, 1)) {
        store.set("meanwhile", "too");
      }
      stop(trio, 1);
      stop(trio, 2);
      Trio.ALL.forEach(node -> trio.startFrom(next, node));
      trio.awaitWhole();
      Await.eventually(
          "the cluster version rises",
          Trio.LIMIT,
          () -> trio.status(0).at("/clusterVersion/waitsFor").isNull());
      try (Jedis store = connect(trio, 0)) {
        assertThat(store.get("kept")).isEqualTo("yes");
        assertThat(store.get("meanwhile")).isEqualTo("too");
      }
    }
  }

  private static Jedis connect(Trio trio, int node) {
    return new Jedis("127.0.0.1", trio.redisPort(node), (int) Trio.LIMIT.toMillis());
  }

  private static void stop(Trio trio, int node) throws Exception {
    trio.process(node).terminate();
    trio.process(node).awaitExit(Trio.LIMIT);
  }
}
