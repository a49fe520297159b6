package dev.troupe.kryo;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportedPekkoTest {
  @Test
  void onlyOnePointOneAndItsSuccessorsPass() {
    List.of("1.1.0", "1.7.1", "1.10.0-M1").forEach(SupportedPekko::check);
    for (String version : List.of("1.0.3", "2.0.0-M4", "2.1.0", "11.1.0")) {
      assertThatThrownBy(() -> SupportedPekko.check(version))
          .hasMessageContaining("1.1 or a later 1.x, but this is Pekko " + version);
    }
  }

  @Test
  void aModuleOfAnotherVersionStopsTheActorSystem(@TempDir Path jar) throws IOException {
    Files.writeString(
        Files.createDirectory(jar.resolve("META-INF")).resolve("MANIFEST.MF"),
        """
        Implementation-Title: pekko-persistence-typed
        Implementation-Version: 2.0.0
        Implementation-Vendor-Id: org.apache.pekko
        """);
    Config lax = ConfigFactory.load(ConfigFactory.parseString("pekko.fail-mixed-versions = off"));
    try (var loader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
      assertThatThrownBy(() -> ActorSystem.create("app", lax, loader))
          .hasMessageContaining("2.0.0");
    }
  }
}
