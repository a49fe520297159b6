package dev.troupe.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayCommandTest {
  @Test
  void theCommandFitsTheBuild(@TempDir Path top) throws IOException {
    Path module = Files.createDirectory(top.resolve("shop"));
    assertThat(ReplayCommand.of("A#b", module)).isEqualTo("-Dsim.seed={seed}");
    Files.createFile(module.resolve("pom.xml"));
    assertThat(ReplayCommand.of("A#b", module))
        .isEqualTo("mvn test -Dtest='A#b' -Dsim.seed={seed}");
    Files.createFile(top.resolve("pom.xml"));
    assertThat(ReplayCommand.of("A#b", module)).startsWith("mvn test -pl shop -am ");
  }

  @Test
  void aFolderWithoutAPomMayGroupModules(@TempDir Path top) throws IOException {
    Path module = Files.createDirectories(top.resolve("services/shop"));
    Files.createFile(module.resolve("pom.xml"));
    Files.writeString(top.resolve("pom.xml"), "<module>services/bank</module>");
    assertThat(ReplayCommand.of("A#b", module)).startsWith("mvn test -Dtest=");
    Files.writeString(top.resolve("pom.xml"), "<module>services/shop</module>");
    assertThat(ReplayCommand.of("A#b", module)).startsWith("mvn test -pl services/shop -am ");
  }

  @Test
  void anExceptionCarriesItToo() {
    Shrinker.Play play =
        () -> {
          Sim.seeded(7).close();
          throw new IOException("no assertion");
        };
    assertThatThrownBy(() -> Shrinker.defaults().play(play))
        .isInstanceOf(IOException.class)
        .hasStackTraceContaining("-Dtest='ReplayCommandTest#anExceptionCarriesItToo' -Dsim.seed=7");
  }
}
