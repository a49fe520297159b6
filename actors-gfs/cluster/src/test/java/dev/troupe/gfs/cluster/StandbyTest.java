package dev.troupe.gfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checkpoints in pieces and standbys on the replicated journal. */
@Tag("slow")
@Tag("cluster")
class StandbyTest {
  private static final String SETTINGS =
      """
      troupe.cluster.gfs.chunkserver = off
      troupe.gfs.master { snapshot-events = 10, checkpoint-piece = 64 KiB, tick = 50ms, start-wait = 1 minute }
      """;

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(90, TimeUnit.SECONDS);
  }

  @Test
  void aStandbyThatMissedDeletedEventsTakesOverWithAllNames() throws Exception {
    TroupeCluster nodes = TroupeCluster.ofVoters(3).config(SETTINGS).with(GfsNode::get);
    try (TroupeCluster cluster = nodes.start()) {
      String first = cluster.mastersNode();
      List<String> others = cluster.names().stream().filter(name -> !name.equals(first)).toList();
      Gfs gfs = cluster.on(first, GfsNode::get).client();
      await(gfs.mkdirs("/gone"));
      await(gfs.delete("/gone", false));
      cluster.isolate(others.get(0));
      int made = 0;
      for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
          System.nanoTime() - end < 0; ) {
        await(gfs.mkdirs("/many/" + made++));
      }
      cluster.heal();
      // Only the node that was away has the last entry, so only it can be elected.
      cluster.crash(others.get(1));
      await(gfs.mkdirs("/many/" + made++));
      cluster.crash(first);
      cluster.restart(others.get(1));

      Gfs next = cluster.on(others.get(0), GfsNode::get).client();
      await(next.undelete("/gone"));
      assertThat(await(next.contentSummary("/many")).folders()).isEqualTo(made + 1);
    }
  }
}
