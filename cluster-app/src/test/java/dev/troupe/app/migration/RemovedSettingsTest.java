package dev.troupe.app.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.settings.BadSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemovedSettingsTest {
  private static final String NODE =
      "troupe.node { name = n1, data = d, members.n1.host = localhost }\n";

  @TempDir Path folder;

  private Path file(String more) throws IOException {
    return Files.writeString(folder.resolve("node.conf"), NODE + more);
  }

  @Test
  void aFileMayHaveASettingThatIsGone() throws IOException {
    Path file = file("troupe.gfs.master.upgraded = on");
    assertThat(NodeConfig.load(file).getString("troupe.node.name")).isEqualTo("n1");
  }

  @Test
  void anUnknownSettingBesideItStillStopsTheNode() throws IOException {
    Path file = file("troupe.gfs.master { upgraded = on, upgrade = on }");
    assertThatThrownBy(() -> NodeConfig.load(file))
        .isInstanceOf(BadSetting.class)
        .hasMessageContaining("troupe.gfs.master.upgrade:");
  }
}
