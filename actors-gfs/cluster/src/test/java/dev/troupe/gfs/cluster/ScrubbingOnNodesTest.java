package dev.troupe.gfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Scrubbing on three nodes with real disks and connections (§5.2). */
@Tag("slow")
@Timeout(240)
@Tag("cluster")
class ScrubbingOnNodesTest {

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(3)
          .config("troupe.gfs.chunkserver.scrub.interval = 1s")
          .with(GfsNode::get);

  @Test
  void aFlippedBitThatNobodyReadsIsFoundAndMended() throws Exception {
    byte[] bytes = new byte[3 << 20];
    new SplittableRandom(1).nextBytes(bytes);
    GfsNode node = cluster.on("n1", GfsNode::get);
    CompletableFuture<Void> registered = new CompletableFuture<>();
    for (String name : List.of("n1", "n2", "n3")) {
      cluster
          .on(name, GfsNode::get)
          .onMasterStatus(
              master -> {
                if (master.chunkServers().size() == 3) {
                  registered.complete(null);
                }
              });
    }
    registered.get();
    Source.single(ByteString.fromArray(bytes))
        .runWith(node.client().write("/idle", WriteOptions.create()), cluster.system("n1"))
        .toCompletableFuture()
        .get();
    String handle = node.client().locations("/idle").toCompletableFuture().get().get(0).handle();
    Path replica = cluster.on("n1", ClusterNode::get).folder("gfs").resolve(handle + ".chunk");
    assertThat(holds(replica, bytes)).isTrue();
    assertThat(found(node)).isZero();

    try (RandomAccessFile file = new RandomAccessFile(replica.toFile(), "rw")) {
      file.seek(1_234_567);
      file.write(bytes[1_234_567] ^ 1);
    }
    Await.until(() -> found(node) > 0 && holds(replica, bytes));
    assertThat(found(node)).isOne();
  }

  private static long found(GfsNode node) {
    return node.chunkServerStatus().map(status -> status.scrubbing().damaged()).orElse(0L);
  }

  private static boolean holds(Path replica, byte[] bytes) throws IOException {
    try {
      return Arrays.equals(Files.readAllBytes(replica), bytes);
    } catch (NoSuchFileException beingCopied) {
      return false;
    }
  }
}
