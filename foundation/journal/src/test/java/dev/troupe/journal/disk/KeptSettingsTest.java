package dev.troupe.journal.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptSettingsTest {
  @TempDir Path folder;

  @Test
  void anotherValueIsRefusedUntilItsFileIsDeleted() throws IOException {
    Path file = folder.resolve("kept/plugin");
    KeptSettings.in(folder).require("plugin", "");
    KeptSettings.in(folder).require("plugin", "");
    assertThatThrownBy(() -> KeptSettings.in(folder).require("plugin", "other"))
        .hasMessageContainingAll("plugin is \"other\"", "stored with \"\"", "delete " + file);

    Files.delete(file);
    KeptSettings.in(folder).require("plugin", "other");
  }

  @Test
  void aFileThatACrashHasEmptiedIsWrittenAgain() throws IOException {
    Files.createFile(Files.createDirectory(folder.resolve("kept")).resolve("plugin"));
    KeptSettings.in(folder).require("plugin", "one");
    assertThatThrownBy(() -> KeptSettings.in(folder).require("plugin", "two"))
        .hasMessageContaining("stored with \"one\"");
  }
}
