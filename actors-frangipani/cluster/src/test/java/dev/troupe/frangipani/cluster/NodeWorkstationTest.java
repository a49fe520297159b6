package dev.troupe.frangipani.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.NodeWorld;
import dev.troupe.testing.Await;
import java.net.URI;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class NodeWorkstationTest {
  @Test
  void theJvmForgetsTheFileSystemOfANodeThatHasStopped() throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "node");
    try (DataLane lane = DataLane.open(system, LaneSettings.client("node"))) {
      NodeWorkstation workstation =
          new NodeWorkstation(() -> FrangipaniClient.mount(system, NodeWorld.real(lane, List::of)));
      URI root = workstation.files().getPath("/").toUri();
      workstation.close();
      Await.until(() -> lookUp(root) != null);
      assertThat(lookUp(root)).isInstanceOf(FileSystemNotFoundException.class);
    } finally {
      system.terminate();
    }
  }

  private static Throwable lookUp(URI root) {
    return catchThrowable(() -> FileSystems.getFileSystem(root));
  }
}
