package dev.troupe.company.faults;

import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's service writes snapshots of a tree of a gigabyte, and serves meanwhile. */
@Tag("soak")
@Timeout(900)
@SuppressWarnings("try") // ZooKeeper's close may be interrupted
@Tag("zookeeper")
@Tag("processes")
class LargeTreeSoak {
  private static final int ZNODES = 10_000;
  private static final int BYTES = 100_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The log's limit is so high that filling the tree takes few snapshots. */
  private static final String SETTINGS =
      """
      troupe.node.roles = [store, zookeeper]
      troupe.zookeeper.max-tree-bytes = 1100 MiB
      troupe.raft.snapshot.log-bytes = 128 MiB
      """;

  private final int[] versions = new int[ZNODES];

  /** The microseconds of each write, by whether a node was writing a snapshot as it began. */
  private final List<Long> beside = new ArrayList<>();

  private final List<Long> between = new ArrayList<>();

  @Test
  void writesGoOnBesideSnapshotsAndTheTreeOutlivesAKill(@TempDir Path folder) throws Exception {
    try (Trio trio =
        new Trio(folder)
            .with(SETTINGS)
            .withJavaOptions("-Xmx4g", "-XX:-UseSerialGC", "-XX:+UseG1GC")
            .atFullSpeed()) {
      trio.startAll();
      try (ZooKeeper client = client(trio, 0)) {
        client.create("/alive", null, OPEN_ACL_UNSAFE, EPHEMERAL);
        for (int i = 0; i < ZNODES; i++) {
          client.create("/" + i, data(i), OPEN_ACL_UNSAFE, PERSISTENT);
        }
        writeUntilAllHaveASnapshot(trio, client);
        assertThat(client.exists("/alive", false)).isNotNull();
      }
      Trio.ALL.forEach(node -> trio.process(node).kill9());
      long killed = System.nanoTime();
      trio.startAll();
      // A member that loads its snapshot closes the connections that it has taken meanwhile.
      Await.eventually(
          "n2 has loaded its tree",
          Trio.LIMIT,
          () -> trio.status(1).at("/services/zookeeper/znodes").asLong() > ZNODES);
      try (ZooKeeper client = client(trio, 1)) {
        client.sync("/");
        double seconds = (System.nanoTime() - killed) / 1e9;
        for (int i = 0; i < ZNODES; i++) {
          assertThat(Arrays.equals(client.getData("/" + i, false, null), data(i))).isTrue();
        }
        SoakReport.write(
            "zookeeper-large-tree",
            "beside a snapshot: %s%nbetween snapshots: %s%nstart: %.0f s%n"
                .formatted(figures(beside), figures(between), seconds));
      }
    }
  }

  private static String figures(List<Long> micros) {
    List<Long> sorted = micros.stream().sorted().toList();
    return "%,d writes, p50 %.1f ms, p99 %.1f ms, longest %.0f ms"
        .formatted(
            sorted.size(),
            sorted.get(sorted.size() / 2) / 1e3,
            sorted.get(sorted.size() * 99 / 100) / 1e3,
            sorted.get(sorted.size() - 1) / 1e3);
  }

  /** A lost connection fails the test. */
  private void writeUntilAllHaveASnapshot(Trio trio, ZooKeeper client)
      throws KeeperException, InterruptedException, IOException {
    int writes = 0;
    do {
      int i = writes++ % ZNODES;
      versions[i]++;
      byte[] data = data(i);
      List<Long> micros = Trio.ALL.stream().anyMatch(n -> hasDraft(trio, n)) ? beside : between;
      long began = System.nanoTime();
      client.setData("/" + i, data, versions[i] - 1);
      micros.add((System.nanoTime() - began) / 1_000);
      Await.pause(Duration.ofMillis(5));
    } while (writes % 200 != 0 || !allHaveTheWholeTreeInASnapshot(trio));
    assertThat(beside).as("writes that were answered beside a snapshot").hasSizeGreaterThan(20);
    assertThat(between).as("writes to compare them with").hasSizeGreaterThan(20);
  }

  private static boolean hasDraft(Trio trio, int node) {
    Path snapshots = trio.data(node).resolve("snapshots/zookeeper/n" + (node + 1));
    String[] drafts = snapshots.toFile().list((in, name) -> name.endsWith(".draft"));
    return drafts != null && drafts.length > 0;
  }

  private static boolean allHaveTheWholeTreeInASnapshot(Trio trio) throws IOException {
    for (int node : Trio.ALL) {
      int port = trio.status(node).at("/ports/http").asInt();
      URI dirs = URI.create("http://127.0.0.1:" + port + "/commands/dirs");
      try (InputStream answer = dirs.toURL().openStream()) {
        if (JSON.readTree(answer).get("datadir_size").asLong() < (long) ZNODES * BYTES) {
          return false;
        }
      }
    }
    return true;
  }

  private byte[] data(int znode) {
    byte[] data = new byte[BYTES];
    new SplittableRandom((long) versions[znode] * ZNODES + znode).nextBytes(data);
    return data;
  }

  private static ZooKeeper client(Trio trio, int node) throws Exception {
    Await.eventually(
        "ZooKeeper's group has a leader",
        Trio.LIMIT,
        () -> !trio.status(node).at("/services/zookeeper/leader").asText("").isEmpty());
    int port = trio.status(node).at("/ports/zookeeper").asInt();
    return new ZooKeeper("127.0.0.1:" + port, 40_000, event -> {});
  }
}
