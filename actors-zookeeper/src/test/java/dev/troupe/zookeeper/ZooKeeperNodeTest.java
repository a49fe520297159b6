package dev.troupe.zookeeper;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.testing.Await;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Tag("cluster")
class ZooKeeperNodeTest {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");

  @Test
  @Tag("slow")
  void sessionsOutliveTheLeaderAndEndWithTheirNodesOrderlyStop() throws Exception {
    try (var cluster = TroupeCluster.ofVoters(3).workers(1).with(ZooKeeperNode::get).start()) {
      assertThat(cluster.on("n1", ZooKeeperNode::get).member().isUnused()).isTrue();
      ZooKeeperNode worker = cluster.on("w1", ZooKeeperNode::get);
      assertThatThrownBy(worker::port).hasMessageContaining("it has no vote");
      ZooKeeperClient own = worker.client().toCompletableFuture().get();
      assertThat(VOTERS).anyMatch(it -> !cluster.on(it, ZooKeeperNode::get).member().isUnused());
      own.create("/w1", new byte[0], CreateMode.EPHEMERAL).toCompletableFuture().get();

      String ports =
          VOTERS.stream()
              .map(voter -> "127.0.0.1:" + cluster.on(voter, ZooKeeperNode::get).port())
              .collect(joining(","));
      ZooKeeper apache = new ZooKeeper(ports, 40_000, event -> {});
      try {
        long session =
            connected(() -> apache.exists("/", false) == null ? 0 : apache.getSessionId());
        String leader = leader(cluster);
        cluster.crash(leader);
        connected(() -> apache.setData("/", new byte[] {7}, -1));
        assertThat(apache.getSessionId()).isEqualTo(session);

        cluster.restart(leader);
        ZooKeeperNode back = cluster.on(leader, ZooKeeperNode::get);
        var there = back.client().toCompletableFuture().get().session();
        assertThat(there.insist(() -> there.getData("/")).toCompletableFuture().get().data())
            .containsExactly(7);
        assertThat(back.member().isUnused()).isFalse();

        ZooKeeperClient again = worker.client().toCompletableFuture().get();
        assertThat(again).isSameAs(own);
        assertThat(connected(() -> apache.exists("/w1", false))).isNotNull();
        cluster.stop("w1");
        connected(() -> apache.setData("/", new byte[] {8}, -1));
        assertThat(connected(() -> apache.exists("/w1", false))).isNull();
      } finally {
        apache.close();
      }
    }
  }

  @Test
  void thePortIsLoopbackOnlyUnlessGuardedAndCanBeLeftOut() {
    var open = TroupeCluster.ofVoters(1).config("troupe.cluster.zookeeper.host = \"0.0.0.0\"");
    try (open) {
      assertThatThrownBy(() -> open.start().on("n1", ZooKeeperNode::get))
          .hasMessageContaining("needs troupe.zookeeper.auth.required");
    }
    try (var none = TroupeCluster.ofVoters(1).config("troupe.cluster.zookeeper.listen = off")) {
      ZooKeeperNode node = none.start().on("n1", ZooKeeperNode::get);
      assertThatThrownBy(node::port).hasMessageContaining("listen is off");
      assertThat(node.client()).isCompletedExceptionally();
    }
  }

  /** Repeats a step while ZooKeeper's client looks for another server, as its users do. */
  private static <T> T connected(Callable<T> step) throws Exception {
    while (true) {
      try {
        return step.call();
      } catch (KeeperException.ConnectionLossException lost) {
        // The test's time limit interrupts the next call.
      }
    }
  }

  private static String leader(TroupeCluster cluster) {
    Raft raft = Raft.get(cluster.system("n1"));
    return Await.success(
        ofSeconds(60),
        () -> {
          RaftStatus own = raft.status(ofSeconds(5)).toCompletableFuture().join().get(0);
          return own.leader().orElseThrow();
        });
  }
}
