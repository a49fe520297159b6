package dev.troupe.app.backup.services;

import static dev.troupe.app.gfs.GfsConnection.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.Screen;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.gfs.Gfs;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("backup")
@Tag("cluster")
class GfsBackupTest {
  @TempDir Path data;

  @Test
  void withoutASnapshotItNamesTheFilesThatMovedBehindItsBack() throws Exception {
    NodesInThisJvm.configure(
        data, "troupe { node.roles = [store, gfs], gfs { replication = 1, master.files = 12 } }");
    NodesInThisJvm nodes = new NodesInThisJvm(data, 1, AllServices::start);
    StringWriter said = new StringWriter();
    Screen screen = new Screen(new PrintWriter(said), false, Duration.ofHours(1));
    KnownCluster cluster = new KnownCluster(data, nodes.places(), Optional.empty());
    try (GfsConnection connection = GfsConnection.open(cluster)) {
      Gfs gfs = connection.gfs();
      for (String path : List.of("/a/met", "/m", "/z/deleted", "/z/moved", "/z/stays")) {
        await(gfs.writeString(path, "text"));
      }
      try (GfsBackup backup = new GfsBackup(cluster, screen)) {
        backup.takeSnapshot("backup");
        assertThat(said.toString()).contains("no snapshot");
        backup.walk(
            (path, file) -> {
              assertThat(file.get()).isPresent();
              if (path.equals("/m")) {
                await(gfs.rename("/z/moved", "/a/moved", false));
                await(gfs.rename("/a/met", "/a/saved before", false));
                await(gfs.deleteForGood("/z/deleted", false));
                await(gfs.writeString("/a/new", "text"));
              }
            });
        assertThat(backup.moved()).containsExactly("/a/moved");
      }
    } finally {
      nodes.stop();
    }
  }
}
