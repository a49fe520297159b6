package dev.troupe.cluster.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import dev.troupe.testkit.real.RealCluster;
import dev.troupe.testkit.real.RealNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** This module's application.conf names folders of an application. */
@Timeout(120)
@Tag("cluster")
class OwnFoldersTest {
  private static final List<String> FOLDERS =
      List.of(
          "troupe.cluster.data",
          "troupe.journal.dir",
          "troupe.raft.snapshot-dir",
          "pekko.persistence.snapshot-store.local.dir",
          "shop.receipts");

  private static void assertOwnFolders(RealNode node) {
    Config config = node.system().settings().config();
    assertThat(FOLDERS)
        .allSatisfy(key -> assertThat(config.getString(key)).startsWith(node.dataFolder() + ""));
  }

  @Test
  void aTestsNodesUseTheirOwnAndLeaveNothing() throws InterruptedException {
    Path folder;
    try (TroupeCluster cluster = TroupeCluster.ofVoters(1).with(Counting::get).start()) {
      assertThat(cluster.on("n1", Counting::get).count("a")).isOne();
      assertOwnFolders(cluster.real().node("n1"));
      folder = cluster.real().node("n1").dataFolder();
      assertThat(folder.resolve("journal")).isNotEmptyDirectory();
    }
    assertThat(folder).doesNotExist();
    assertThat(Path.of("target/of-the-application")).doesNotExist();
  }

  @Test
  void whatFollowsFromTheJournalsFolderFollowsThatOfTheNode(@TempDir Path folder)
      throws TimeoutException {
    try (RealCluster cluster = RealCluster.of(folder, "n1").start()) {
      assertOwnFolders(cluster.node("n1"));
    }
  }

  @Test
  void aClusterThatWasNotStartedSaysHow() {
    assertThatThrownBy(() -> TroupeCluster.ofVoters(1).crash("n1"))
        .hasMessageContaining("@RegisterExtension");
  }
}
