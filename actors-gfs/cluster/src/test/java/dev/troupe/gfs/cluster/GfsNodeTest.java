package dev.troupe.gfs.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.FileIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("cluster")
class GfsNodeTest {
  private static final String NO_CHUNKS = "troupe.cluster.gfs.chunkserver = off";

  /** A voter that leads before it has started GFS would leave the cluster without a master. */
  private static final String NEVER_STANDS = "troupe.raft.election-timeout-max = 10d";

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static CompletionStage<?> copyThroughGfs(ActorSystem<?> system, Path report, Path copy) {
    Gfs gfs = GfsNode.get(system).client();
    return FileIO.fromPath(report)
        .runWith(gfs.write("/reports/7", WriteOptions.create()), system)
        .thenCompose(written -> gfs.read(written.path()).runWith(FileIO.toPath(copy), system));
  }

  @Test
  @Tag("slow")
  void aCallWaitsForTheClusterAndFilesOutliveTheMaster(@TempDir Path folder) throws IOException {
    Path report = Files.writeString(folder.resolve("report"), "all is wéll");
    Path copy = folder.resolve("copy");
    CompletableFuture<CompletionStage<?>> early = new CompletableFuture<>();
    TroupeCluster nodes =
        TroupeCluster.ofVoters(3)
            .config("pekko.persistence.journal.plugin = pekko.persistence.journal.inmem")
            .with(GfsNode::get)
            .with(
                system -> {
                  if (!early.isDone()) { // no other node runs yet
                    early.complete(copyThroughGfs(system, report, copy));
                  }
                });
    try (TroupeCluster cluster = nodes.start()) {
      await(early.join());
      assertThat(copy).hasSameBinaryContentAs(report);

      String crashed = cluster.mastersNode();
      cluster.crash(crashed);

      GfsNode next = cluster.on(cluster.mastersNode(), GfsNode::get);
      assertThat(await(next.client().readString("/reports/7"))).isEqualTo("all is wéll");
    }
  }

  @Test
  void theFirstFileHasAllReplicasThoughTheMasterIsOlderThanTheCluster() {
    TroupeCluster nodes =
        TroupeCluster.ofVoters(3)
            .config(
                """
                troupe.gfs { heartbeat = 100ms, server-lease = 200ms, master.start-wait = 200ms }
                pekko.cluster.typed.receptionist.distributed-data.gossip-interval = 1s
                """)
            .with(GfsNode::get);
    try (TroupeCluster cluster = nodes.start()) {
      Gfs gfs = cluster.on(cluster.mastersNode(), GfsNode::get).client();
      await(gfs.writeString("/first", "kept thrice"));

      assertThat(await(gfs.locations("/first")).get(0).nodes()).hasSize(3);
    }
  }

  @Test
  @Tag("slow")
  void theFirstFileWaitsForAVoterThatHasJoinedButNotAnnouncedItsChunkServer() {
    TroupeCluster nodes =
        TroupeCluster.ofVoters(3)
            .config(
                """
                troupe.gfs { heartbeat = 100ms, server-lease = 200ms, master.start-wait = 200ms }
                """)
            .configOfNode(name -> name.equals("n3") ? NEVER_STANDS : "");
    try (TroupeCluster cluster = nodes.start()) {
      Gfs gfs = cluster.on("n1", GfsNode::get).client();
      cluster.on("n2", GfsNode::get);
      cluster.on("n3", ClusterNode::get).masters(); // The masters' group awaits its first members.
      await(gfs.mkdirs("/ready"));
      var written = gfs.writeString("/first", "kept thrice").toCompletableFuture();
      // Longer than suspect-after, for which the hints of a cluster that was forming last.
      assertThatThrownBy(() -> written.get(4, TimeUnit.SECONDS))
          .isInstanceOf(TimeoutException.class);

      cluster.on("n3", GfsNode::get);

      await(written);
      assertThat(await(gfs.locations("/first")).get(0).nodes()).hasSize(3);
    }
  }

  @Test
  @Tag("slow")
  void membersWithoutChunksUseThoseOfOthersUntilTheLastOne() {
    TroupeCluster nodes =
        TroupeCluster.ofVoters(1)
            .workers(3)
            .config("troupe.gfs.replication = 1")
            .configOfNode(name -> name.equals("n1") || name.equals("w3") ? NO_CHUNKS : "")
            .with(GfsNode::get);
    try (TroupeCluster cluster = nodes.start()) {
      GfsNode client = cluster.on("w3", GfsNode::get);
      await(client.client().writeString("/a", "kept"));
      String holder = await(client.client().locations("/a")).get(0).nodes().get(0);
      String last = holder.equals("w1") ? "w2" : "w1";
      assertThat(holder).isIn("w1", "w2");
      assertThat(client.chunkServerStatus()).isEmpty();
      assertThat(cluster.on("n1", ClusterNode::get).folder(GfsNode.ROLE)).doesNotExist();

      assertThat(await(client.retire(holder, ofSeconds(90))).mayLeave()).isTrue();
      cluster.stop(holder);

      assertThat(await(client.client().readString("/a"))).isEqualTo("kept");
      assertThatThrownBy(() -> await(client.retire(last, ofSeconds(1))))
          .hasCauseInstanceOf(TimeoutException.class)
          .hasMessageContaining(last + " may not leave after 1 s: ");
    }
  }
}
