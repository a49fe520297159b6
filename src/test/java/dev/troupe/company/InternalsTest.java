package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual lists each class that uses internals of Pekko or of the JDK. */
@Tag("structure")
class InternalsTest {
  private static final Pattern PRODUCT = Pattern.compile("(?!benchmarks).*/src/main/java/dev/.*");
  private static final List<String> SIGNS =
      List.of(
          "getDeclaredField(",
          "getDeclaredMethod(",
          "sun.misc.Unsafe",
          "\"sun.nio.",
          "\"com.sun.",
          "RemoteActorRefProvider",
          "JournalProtocol",
          "SnapshotProtocol",
          ".adaptersFor(",
          ".unsafeCast(");

  @Test
  void everyUseIsListed() throws IOException {
    List<String> users = new ArrayList<>();
    for (Path file : ProjectFiles.all()) {
      if (PRODUCT.matcher(ProjectFiles.ROOT.relativize(file).toString()).matches()
          && SIGNS.stream().anyMatch(Files.readString(file)::contains)) {
        users.add("`" + file.getFileName().toString().replace(".java", "`"));
      }
    }
    assertThat(users).contains("`ArteryConnections`");
    assertThat(ProjectFiles.ROOT.resolve("docs/internals/private-interfaces.md"))
        .content()
        .contains(users);
  }
}
