package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.ExitCode;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodesInThisJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("node")
@Tag("cluster")
class RiskySettingsTest {
  @TempDir Path data;

  @Test
  void statusNamesTheSettingsThatCanLoseDataLater() throws Exception {
    NodesInThisJvm.configure(
        data,
        """
        troupe.node.roles = [store, gfs]
        troupe.raft.membership.trust-unknown-storage = on
        troupe.gfs { master.delete-unknown-replicas = on, chunkserver.folders = [second] }
        """);
    NodesInThisJvm nodes = NodesInThisJvm.prepare(data, 1, 0);
    Path usual = Files.createDirectory(nodes.places().get(0).data().resolve("gfs"));
    Path chunk = Files.createFile(usual.resolve("0000000000000001.chunk"));
    try {
      nodes.up();
      nodes.remember();
      assertThat(new Commands(data).run(ExitCode.DEGRADED, "status"))
          .contains(
              "trust-unknown-storage is on",
              "delete-unknown-replicas is on",
              usual + " has chunks");
      assertThat(Commands.send(nodes.places().get(0), "GET", "/health").statusCode())
          .isEqualTo(200);

      Files.delete(chunk);
      assertThat(new Commands(data).run(ExitCode.DEGRADED, "status")).doesNotContain("has chunks");
    } finally {
      nodes.stop();
    }
  }
}
