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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups on the test kit's real nodes. With two members, each link is needed for every commit. */
@Tag("slow")
@Tag("cluster")
class RealLanesTest {

  private static final Duration LIMIT = dilated(Duration.ofSeconds(30));
  private static final List<String> NODES = List.of("n1", "n2");
  private static final String GROUP = "g";
  private static final String LANES = "troupe.raft.lane.enabled = on";

  @TempDir Path folder;
  private RealCluster cluster;

  private void start(String ofFirst, String ofSecond) {
    cluster =
        RealCluster.of(folder, "n1", "n2")
            .config(
                """
                pekko.remote.artery.advanced.maximum-frame-size = 2 MiB
                pekko.remote.artery.advanced.compression.actor-refs.max = off
                pekko.cluster.downing-provider-class = "" # who is cut off stays a member
                """)
            .configOfNode(
                node ->
                    ConfigFactory.parseString(
                        """
                        troupe.journal.dir = "%1$s/journal"
                        troupe.raft.snapshot-dir = "%1$s/snapshots"
                        %2$s
                        """
                            .formatted(
                                node.dataFolder(),
                                node.nodeName().equals("n1") ? ofFirst : ofSecond)))
            .relayed()
            .prepare();
    NODES.forEach(cluster::start);
    Map<String, String> members =
        NODES.stream().collect(Collectors.toMap(node -> node, this::address));
    for (String node : NODES) {
      raft(node).start(new GroupSpec(GROUP, node, members, AppendMachine::new));
    }
    NODES.forEach(node -> assertThat(commit(node, LIMIT)).succeedsWithin(LIMIT));
  }

  private void startWithLanes() {
    start(LANES, LANES);
    Await.asserted(LIMIT, () -> assertThat(hasLane("n1", "n2") && hasLane("n2", "n1")).isTrue());
  }

  @AfterEach
  void stop() throws TimeoutException {
    cluster.close();
  }

  @Test
  void isolateStopsAGroupOnLanes() {
    startWithLanes();
    cluster.isolate("n2");
    for (String node : NODES) {
      assertThat(commit(node, Duration.ofSeconds(1)))
          .failsWithin(LIMIT)
          .withThrowableThat()
          .withCauseInstanceOf(NotServingException.class);
    }
    cluster.heal();
    assertThat(commit("n2", LIMIT)).succeedsWithin(LIMIT);
  }

  @Test
  void delayHoldsUpAGroupOnLanes() {
    startWithLanes();
    Duration delay = Duration.ofMillis(200);
    cluster.delay("n1", "n2", delay, delay);
    long start = System.nanoTime();
    assertThat(commit("n1", LIMIT)).succeedsWithin(LIMIT);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(delay);
  }

  /** As in an upgrade from a release that had lanes by default. */
  @Test
  void aNodeAsDeliveredHasNoLanesAndWorksWithOneThatHas() {
    start(LANES, "");
    assertThat(raft("n1").lanes()).isPresent();
    assertThat(raft("n2").lanes()).isEmpty();
  }

  @Test
  void aNodeWithEnvelopesWorksWithOneThatHasFewGroups() {
    start("troupe.raft.heartbeat-coalescing.from-groups = 1", "");
  }

  private CompletableFuture<Void> commit(String node, Duration limit) {
    return raft(node).whenServing(GROUP, limit).toCompletableFuture();
  }

  private boolean hasLane(String from, String to) {
    return raft(from).lanes().orElseThrow().isUp(address(to));
  }

  private String address(String node) {
    return cluster.node(node).address().toString();
  }

  private ActorSystem<?> system(String node) {
    return cluster.node(node).system();
  }

  private Raft raft(String node) {
    return Raft.get(system(node));
  }
}
