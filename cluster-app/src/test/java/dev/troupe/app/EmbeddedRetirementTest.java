package dev.troupe.app;

import static dev.troupe.testing.Await.await;
import static dev.troupe.testing.TimeFactor.dilated;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.cluster.voters.Voters;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.raft.Raft;
import dev.troupe.vmft.VmNode;
import dev.troupe.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application's only voter hands all systems to other members. */
@Timeout(600)
@Tag("soak")
@Tag("node")
@Tag("cluster")
class EmbeddedRetirementTest {
  private static final Duration LIMIT = dilated(Duration.ofSeconds(150));
  private static final Key VISITS = Key.of("visits");

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(1)
          .workers(2)
          .config("troupe.cluster.ask-before-founding = on")
          .configOfNode(node -> "troupe.replicated.joins = " + node.equals("w1"))
          .with(GfsNode::get)
          .with(FrangipaniNode::get)
          .with(CraqNode::get)
          .with(AuroraNode::get)
          .with(VmNode::get)
          .with(ZooKeeperNode::get);

  private Path shared() {
    return cluster.on("w2", FrangipaniNode::get).files().getPath("/shared");
  }

  @Test
  void oneCallMovesAllVotesAndAnotherAllData() throws IOException {
    var gfs = cluster.on("w2", GfsNode::get).client();
    CraqNode chains = cluster.on("w2", CraqNode::get);
    var sql = cluster.on("w2", AuroraNode::get).client();
    await(gfs.writeString("/file", "chunk"));
    await(chains.client().increment(VISITS, 1, 7, Expiry.NEVER));
    await(sql.session().execute("CREATE TABLE notes (text)"));
    Files.writeString(shared(), "block", CREATE, WRITE, SYNC);

    Voters voters = cluster.on("w2", ClusterNode::get).voters();
    await(voters.replace("n1", "w1", LIMIT));
    await(voters.retire("n1", LIMIT));

    assertThat(await(Raft.get(cluster.system("w1")).status(LIMIT)))
        .hasSize(2)
        .allSatisfy(group -> assertThat(group.configuration().voters()).containsOnlyKeys("w1"));
    assertThat(await(chains.admin().status()).chainsOn("n1")).isZero();
    assertThat(await(AuroraNode.admin(cluster.system("w2")).status()).segmentsOn("n1")).isZero();
    cluster.crash("n1");
    assertThat(await(gfs.readString("/file"))).isEqualTo("chunk");
    assertThat(await(chains.client().increment(VISITS, 1, 1, Expiry.NEVER)).number()).isEqualTo(8);
    await(sql.session().execute("INSERT INTO notes VALUES ('kept')"));
    assertThat(cluster.on("w1", FrangipaniNode::get).files().getPath("/shared"))
        .hasContent("block");
    await(cluster.on("w1", ZooKeeperNode::get).client());
  }
}
