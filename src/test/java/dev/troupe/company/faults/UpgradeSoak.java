package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes go from the last release to this one under load, one after the other. */
@Tag("soak")
@EnabledIfSystemProperty(
    named = "upgrade.from",
    matches = ".+",
    disabledReason = "scripts/rolling-upgrade builds both versions, and runs this")
@Tag("promises")
@Tag("client")
@Tag("processes")
class UpgradeSoak {

  /** One change of leader with a split vote: twice {@code election-timeout-max}. */
  private static final long PAUSE_LIMIT_MILLIS = Long.getLong("upgrade.pause-millis", 2000);

  private static final int WRITES_PER_STEP = 300;

  /** So that nodes start from snapshots of the other version, and are sent such. */
  private static final String MANY_SNAPSHOTS =
      "troupe.raft.snapshot { log-bytes = 4 MiB, keep-bytes = 64 KiB }";

  // Both versions as users get them. The tests' own class path has Cluster Sharding, with which
  // Pekko
  // refuses to join nodes that lack it.
  private final Path old = Path.of(System.getProperty("upgrade.from"));
  private final Path next = Path.of(System.getProperty("upgrade.to"));
  private final Map<String, Long> pauses = new LinkedHashMap<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @AutoClose private Trio trio;
  @AutoClose private KillRun load;
  private Commands commands;

  private void startOldNodesUnderLoad(boolean lanes) {
    trio = new Trio(folder).withAllSystems().with(MANY_SNAPSHOTS).withLanes(lanes);
    commands = new Commands(trio);
    Trio.ALL.forEach(node -> trio.startFrom(old, node));
    awaitInStep();
    load = new KillRun(trio, folder, 6, 6, Duration.ZERO);
    load.awaitMoreWrites(WRITES_PER_STEP);
    load.takeLongestPause(); // the clients' own start
  }

  /** The steps of docs/operate/upgrade.md. */
  @Test
  void followersFirstThenTheLeaderHandsOver() throws Exception {
    startOldNodesUnderLoad(false);
    lead(2);
    upgrade(0);
    upgrade(1);
    assertThat(commands.run("status").out()).contains("n3 runs an older Troupe");
    lead(0);
    upgrade(2);

    judge("upgrade-followers-first");
  }

  /** The worst order, in which each version also leads the other; with direct connections. */
  @Test
  void eachNodeIsStoppedWhileItLeads() throws Exception {
    startOldNodesUnderLoad(true);
    lead(0);
    upgrade(0);
    lead(0);
    stop(2);
    trio.startFrom(old, 2);
    endStep("n3 restarts in the old version");
    lead(1);
    upgrade(1);
    lead(2);
    upgrade(2);

    judge("upgrade-leaders-first");
  }

  private void lead(int node) {
    commands.run("members", "transfer", name(node)).ok();
    endStep(name(node) + " takes the lead");
  }

  private void upgrade(int node) throws Exception {
    stop(node);
    trio.startFrom(next, node);
    endStep(name(node) + " is upgraded");
  }

  private void stop(int node) throws Exception {
    trio.process(node).terminate();
    trio.process(node).awaitExit(Trio.LIMIT);
    load.awaitMoreWrites(WRITES_PER_STEP);
  }

  private void endStep(String step) {
    awaitInStep();
    load.awaitMoreWrites(WRITES_PER_STEP);
    long term = trio.status(trio.awaitLeader()).at("/groups/0/term").asLong();
    pauses.put(
        "%s. %s, term %s".formatted(pauses.size() + 1, step, term),
        load.takeLongestPause().toMillis());
  }

  private void awaitInStep() {
    trio.awaitWhole();
    for (int node : Trio.ALL) {
      Await.eventually(
          name(node) + " is Up",
          Trio.LIMIT,
          () -> trio.status(node).at("/cluster/self").asText().equals("Up"));
    }
  }

  private void judge(String report) throws Exception {
    commands.awaitServices();
    Await.eventually("status is 0", Trio.LIMIT, () -> commands.run("status").status() == 0);
    for (int node : Trio.ALL) {
      Await.eventually(
          name(node) + " has the new version",
          Trio.LIMIT,
          () -> trio.status(node).at("/clusterVersion/waitsFor").isNull());
    }
    endStep("the cluster version has risen");
    load.run(Duration.ZERO, null);
    StringBuilder text = new StringBuilder("longest pause of writes, by step:\n");
    pauses.forEach((step, millis) -> text.append("%6s ms  %s\n".formatted(millis, step)));
    SoakReport.write(report, text + load.report());
    load.assertNothingLost();
    useOtherSystems();
    assertThat(pauses)
        .allSatisfy((step, millis) -> assertThat(millis).as(step).isLessThan(PAUSE_LIMIT_MILLIS));
  }

  private void useOtherSystems() throws Exception {
    for (int node : Trio.ALL) {
      try (Resp client = new Resp(trio.redisPort(node), Client.REPLY_LIMIT)) {
        assertThat(client.ask("BITCOUNT", "no-such-key")).isEqualTo(0L);
      }
    }
    commands.run("gfs", "put", Files.writeString(folder.resolve("text"), "a b a\n"), "/text").ok();
    commands.run("mr", "wordcount", "/text", "/words").ok();
    oneTreeIsOnAllNodes();
    commands.run("users", "add", "ann", "--admin").ok();
  }

  private void oneTreeIsOnAllNodes() throws Exception {
    for (int node : Trio.ALL) {
      int port = trio.status(node).at("/ports/zookeeper").asInt();
      ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 40_000, event -> {});
      try {
        String made =
            client.create(
                "/n", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        assertThat(made).isEqualTo("/n000000000" + node);
      } finally {
        client.close();
      }
    }
  }

  private static String name(int node) {
    return "n" + (node + 1);
  }
}
