package dev.troupe.mapreduce.formats;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.merge.FolderMerge;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The merge by which a run commits to a table, on the masters' replicated log. */
@Tag("slow")
@Tag("cluster")
class LargestMergeTest {
  /** Requests that wait together share a write of the log. */
  private static final int AT_ONCE = 500;

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(1)
          .config("troupe.gfs { replication = 1, client.master-wait = 2s }")
          .with(GfsNode::get);

  @Test
  void theLargestMergeFitsOneWriteOfTheLog() {
    Gfs gfs = cluster.on("n1", GfsNode::get).client();
    String name = "/large/from/" + "x".repeat(130);
    await(gfs.mkdirs("/large/to"));
    await(
        Source.range(0, 20_000)
            .mapAsyncUnordered(AT_ONCE, i -> gfs.mkdirs(name + i))
            .runWith(Sink.ignore(), cluster.system("n1")));
    FolderMerge merge = FolderMerge.adding("/large/from", "/large/to", "/large/done");
    assertThatThrownBy(() -> await(gfs.merge(merge))).hasMessageContaining("at most 20,000 names");
    assertThat(await(gfs.list("/large/to"))).isEmpty();

    await(gfs.delete(name + 0, true));
    await(gfs.delete(name + 1, true));
    assertThat(await(gfs.merge(merge))).isEqualTo(FolderMerge.Outcome.MERGED);
    assertThat(await(gfs.contentSummary("/large/to")).folders()).isEqualTo(20_000);
  }
}
