package dev.troupe.aurora.volume;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.volume.Volume.Commit;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.Volume.State;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The volume on members of a real cluster, with the real journal and RocksDB. */
@Tag("slow")
@Tag("cluster")
class VolumeNodeTest {
  private static final Duration LIMIT = dilated(Duration.ofSeconds(90));
  private static final int PAGES = 40;
  private static final String SMALL =
      "troupe.aurora.volume { groups = 2, range-bytes = 16 KiB, merge-every = 1s, writer-timeout = 1s }";

  @Test
  void aCommitOutlivesItsWriterWhoseSegmentsThenCatchUp() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(3).with(AuroraNode::get).config(SMALL).start()) {
      List<String> up = new ArrayList<>(cluster.names());
      String first = awaitStatus(cluster, "n1", VolumeStatus::settled).writer();
      long lsn = write(cluster, up, 1);

      cluster.crash(first);
      up.remove(first);
      up.forEach(node -> assertReads(cluster, node, write(cluster, up, 2), 2));
      long last = write(cluster, up, 3);
      awaitStatus(cluster, up.get(0), status -> mergedOn(status, up.get(0)) > lsn);
      cluster.restart(first);

      assertReads(cluster, first, last, 3);
      awaitStatus(cluster, first, status -> status.settled() && mergedOn(status, first) > lsn);
    }
  }

  @Test
  void oneNodeHoldsAllSixSegmentsAndKeepsThemOverACrash() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1).with(AuroraNode::get).config(SMALL).start()) {
      write(cluster, cluster.names(), 1);
      awaitStatus(cluster, "n1", status -> mergedOn(status, "n1") > 0);
      write(cluster, cluster.names(), 2);

      cluster.restart("n1");

      assertThat(awaitStatus(cluster, "n1", VolumeStatus::settled).segmentsOn("n1")).isEqualTo(12);
      assertReads(cluster, "n1", 0, 2);
    }
  }

  private static long mergedOn(VolumeStatus status, String node) {
    return status.groups().stream()
        .flatMap(group -> group.segments().stream())
        .filter(segment -> segment.node().equals(node))
        .mapToLong(SegmentStatus::merged)
        .min()
        .orElse(0);
  }

  private static VolumeStatus awaitStatus(
      TroupeCluster cluster, String node, Predicate<VolumeStatus> wanted) {
    VolumeAdmin admin = AuroraNode.admin(cluster.system(node));
    return await(() -> join(admin.status()), wanted);
  }

  /** Sets all pages. That is idempotent, so it is repeated if a busy machine changes the writer. */
  private static long write(TroupeCluster cluster, List<String> nodes, int round) {
    List<Change> changes =
        IntStream.range(0, PAGES).mapToObj(at -> Change.replace(at, page(at, round))).toList();
    return await(
        () -> {
          for (String node : nodes) {
            Volume volume = cluster.on(node, AuroraNode::get).volume();
            if (volume.role().state() == State.OPEN) {
              Commit commit = join(volume.begin()).commit(changes);
              join(commit.durable());
              return commit.lsn();
            }
          }
          return 0L;
        },
        lsn -> lsn > 0);
  }

  private static void assertReads(TroupeCluster cluster, String node, long lsn, int round) {
    try (Snapshot snapshot = join(cluster.on(node, AuroraNode::get).volume().snapshot(lsn))) {
      for (int at = 0; at < PAGES; at++) {
        assertThat(join(snapshot.read(at))).isEqualTo(page(at, round));
      }
      assertThat(join(snapshot.read(Long.MAX_VALUE))).containsOnly(0);
    }
  }

  private static byte[] page(int number, int round) {
    byte[] bytes = new byte[Volume.PAGE_BYTES];
    new Random(1000L * round + number).nextBytes(bytes);
    return bytes;
  }

  private static <T> T await(Callable<T> ask, Predicate<T> wanted) {
    return Await.eventually("the answer is as wanted", LIMIT, ask, wanted);
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
