package dev.troupe.app.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.place.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterFileTest {

  @TempDir Path folder;

  @Test
  void isReadAsItWasWritten() {
    ClusterFile cluster =
        new ClusterFile(
            folder,
            3,
            7400,
            Optional.of(Path.of("/a folder/\"secret\"")),
            Optional.of("-Xmx1g -Da=\"b\""));
    cluster.write();
    assertThat(ClusterFile.read(folder)).contains(cluster);
    assertThat(ClusterFile.read(folder.resolve("none"))).isEmpty();
  }

  @Test
  void aDamagedFileIsNamed() throws Exception {
    Files.writeString(folder.resolve("cluster.json"), "{\"nodes\": \"three\"}");
    assertThatThrownBy(() -> ClusterFile.read(folder))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("cluster.json");
  }

  @Test
  void whoCameAndWentIsRememberedButNotWhoWasThereFirst() {
    ClusterFile made = new ClusterFile(folder, 3, 7400, Optional.empty());
    Place n4 =
        new Place(
            "n4",
            Path.of("/srv/four"),
            Place.of(folder, 7400, 4).ports(),
            "127.0.0.1",
            Path.of("/etc/n4.conf"));
    made.with(made.later().add(n4).remove("n1")).write();
    ClusterFile now = ClusterFile.read(folder).orElseThrow();
    assertThat(now.places()).extracting(Place::name).containsExactly("n2", "n3", "n4");
    assertThat(now.places()).contains(n4);
    assertThat(now.firstPlaces()).isEqualTo(made.places());
    assertThat(now.with(now.later().back("n1").without("n4"))).isEqualTo(made);
  }

  @Test
  void portsFollowTheContract() {
    Place second = new ClusterFile(folder, 2, 9000, Optional.empty()).places().get(1);
    assertThat(second)
        .isEqualTo(new Place("n2", folder.toAbsolutePath().resolve("n2"), 9020, 9021, 9022));
  }
}
