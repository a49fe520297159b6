package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.rocks.NativeLibrary;
import dev.troupe.journal.wal.Recovery;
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
  void besideTheNativeLibrary() throws IOException {
    create("libmine.so", "librocksdbjni-linux64.so");
    NativeLibrary.clear(folder);
    assertThat(folder.toFile().list()).containsExactly("libmine.so");
  }

  @Test
  void besideTheWriteAheadFiles() throws IOException {
    WalFolder.write(folder, 4096, 3, 10, 1);
    create("notes.tmp", "spare-7.tmp");
    Recovery.run(Disk.real(), folder, new WalFolder.Sink());
    assertThat(folder.toFile().list()).contains("notes.tmp").doesNotContain("spare-7.tmp");
  }
}
