package dev.troupe.raft;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.Await;
import dev.troupe.testkit.real.RealCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two groups on two nodes, whose logs may take 2 MiB of each. */
@Tag("slow")
@Tag("cluster")
class IdleGroupTest {
  private static final List<String> NODES = List.of("n1", "n2");
  private static final Duration LIMIT = dilated(Duration.ofSeconds(40));

  @TempDir Path dir;
  private final Map<String, GroupClient> clients = new TreeMap<>();

  @Test
  void leavesItsPartOfTheLogToTheOtherWhichGivesItBackWhileItIsIdleItself() throws Exception {
    try (RealCluster cluster = start()) {
      write("first", 150);
      long written = status(cluster, "n1").lastIndex();
      await(cluster, member -> member.applied() >= written);
      for (String node : NODES) {
        assertThat(status(cluster, node).disk().logBytes()).isGreaterThan(1_500_000);
        assertThat(status(cluster, node).snapshotIndex()).isZero();
      }
      write("second", 20);
      await(cluster, member -> member.disk().logBytes() < 1 << 20);
    }
  }

  private RealCluster start() throws Exception {
    RealCluster cluster =
        RealCluster.of(dir, "n1", "n2")
            .config(
                """
                pekko.remote.artery.advanced.maximum-frame-size = 2 MiB
                pekko.remote.artery.advanced.compression.actor-refs.max = off
                troupe.raft { client.request-timeout = 30 s, node.log-bytes = 2 MiB }
                """)
            .configOfNode(
                node ->
                    ConfigFactory.parseMap(
                        Map.of(
                            "troupe.journal.dir", node.dataFolder() + "/journal",
                            "troupe.raft.snapshot-dir", node.dataFolder() + "/snapshots")))
            .prepare();
    Map<String, String> addresses = new TreeMap<>();
    NODES.forEach(name -> addresses.put(name, cluster.node(name).address().toString()));
    for (String node : NODES) {
      cluster.start(node);
      for (String group : List.of("first", "second")) {
        GroupSpec spec = new GroupSpec(group, node, addresses, AppendMachine::new);
        clients.put(group, Raft.get(cluster.node(node).system()).start(spec));
      }
    }
    return cluster;
  }

  private void write(String group, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      FutureCall call = new FutureCall(Call.Kind.WRITE, "k" + i + "=" + "v".repeat(10_000));
      clients.get(group).submit(call);
      call.outcome.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private static void await(RealCluster cluster, Predicate<RaftStatus> holds) {
    for (String node : NODES) {
      Await.value(node + " is as wanted", LIMIT, () -> status(cluster, node), holds);
    }
  }

  private static RaftStatus status(RealCluster cluster, String node) {
    return Raft.get(cluster.node(node).system()).status(LIMIT).toCompletableFuture().join().get(0);
  }
}
