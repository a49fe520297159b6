package dev.troupe.frangipani.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.OpenFlag;
import dev.troupe.frangipani.TestVolume;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.NodeWorld;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's example. */
class ReadmeTest {
  @Test
  void anotherWorkstationSeesTheLog(@TempDir Path folder) {
    try (TestVolume volume = new TestVolume(folder, "")) {
      example(volume.system(), volume.nodes().subList(0, 1));
      assertThat(volume.mount().await(fs -> fs.stat("/log", true)).size()).isEqualTo(8);
    }
  }

  private static void example(ActorSystem<?> system, List<Address> nodes) {
    DataLane lane = DataLane.open(system, LaneSettings.client("reports"));
    FrangipaniClient files = FrangipaniClient.mount(system, NodeWorld.real(lane, () -> nodes));
    OpenFile log =
        files.await(fs -> fs.open("/log", Set.of(OpenFlag.CREATE, OpenFlag.WRITE), 0644));
    files.await(fs -> fs.append(log, UTF_8.encode("started\n")));
    files.await(fs -> fs.sync(log));
    files.await(FrangipaniClient::unmount);
    lane.close();
  }
}
