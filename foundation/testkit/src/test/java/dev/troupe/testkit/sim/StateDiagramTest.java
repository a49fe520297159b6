package dev.troupe.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDiagramTest {
  private static final String PAGE =
      """
      ```mermaid
      ---
      title: Lamp
      ---
      stateDiagram-v2
        Off -> On
      ```

      ```mermaid
      ---
      title: Door
      ---
      stateDiagram-v2
        direction LR
        [*] --> Shut
        Shut-->Open : push
        Open --> Shut: wind
      ```
      """;

  @TempDir Path folder;

  @Test
  void readsTheArrowsOfTheDiagramThatIsNamed() throws IOException {
    assertThat(StateDiagram.arrows(page(), "Door"))
        .containsExactlyInAnyOrder("[*] --> Shut", "Shut --> Open", "Open --> Shut");
  }

  @Test
  void refusesAMissingDiagramAndABrokenArrow() throws IOException {
    Path page = page();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StateDiagram.arrows(page, "Gate"))
        .withMessageContaining("no state diagram 'Gate'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StateDiagram.arrows(page, "Lamp"))
        .withMessageContaining("'Off -> On'");
  }

  private Path page() throws IOException {
    return Files.writeString(folder.resolve("README.md"), PAGE);
  }
}
