package dev.troupe.vmft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that cleaning up deletes only what Troupe has made. */
class ForeignFilesTest {
  @TempDir Path folder;

  private void create(String... names) throws IOException {
    for (String name : names) {
      Files.createFile(folder.resolve(name));
    }
  }

  @Test
  void besideProgramsAndCheckpoints() throws IOException {
    create("guest.wasm.new", "a".repeat(64) + ".wasm.new", "1-2-3-4.suspended.new");
    assertThat(Folder.Real.open(folder).list()).containsExactly("guest.wasm.new");
  }
}
