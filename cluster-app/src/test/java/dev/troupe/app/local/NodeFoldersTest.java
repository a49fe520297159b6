package dev.troupe.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.LaterNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFoldersTest {
  @TempDir Path folder;

  private ClusterFile cluster() {
    return new ClusterFile(folder, 3, 9000, Optional.empty());
  }

  @Test
  void lostFoldersAndJournalsAreNamed() throws IOException {
    for (Place place : cluster().places()) {
      Files.createDirectories(place.data().resolve("journal/wal"));
    }
    assertThat(NodeFolders.losses(cluster())).isEmpty();
    Disk.deleteTree(folder.resolve("n3/journal"));
    assertThat(NodeFolders.losses(cluster()).toString())
        .contains("n3/journal is missing", "no vote")
        .doesNotContain("GFS");
    Disk.deleteTree(folder.resolve("n1"));
    assertThat(NodeFolders.losses(cluster()).toString())
        .contains("n1 is missing", "no majority")
        .doesNotContain("GFS");
    Files.writeString(folder.resolve("troupe.conf"), "troupe.gfs.master-node = n1");
    assertThat(NodeFolders.losses(cluster()).toString()).contains("pinned masters");
  }

  @Test
  void nodesOfUpFoundAGroupOnlyAllTogether() throws IOException {
    assertThat(foundingWait(cluster())).isEqualTo("forever");
    assertThat(foundingWait(cluster().with(LaterNodes.NONE.remove("n3")))).isEqualTo("forever");
    Files.writeString(folder.resolve("troupe.conf"), "troupe.raft.membership.founding-wait = 9 s");
    assertThat(foundingWait(cluster())).isEqualTo("9 s");
  }

  private static String foundingWait(ClusterFile cluster) {
    Place place = cluster.places().get(0);
    NodeConfigWriter.write(cluster, place);
    return NodeConfig.load(place.configFile()).getString("troupe.raft.membership.founding-wait");
  }
}
