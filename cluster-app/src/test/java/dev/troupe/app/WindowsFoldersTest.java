package dev.troupe.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.troupe.journal.Disk;
import dev.troupe.journal.disk.TextFile;
import io.roastedroot.zerofs.Configuration;
import io.roastedroot.zerofs.ZeroFs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Writes to an in-memory file system with the paths of Windows, which opens no folder either. */
class WindowsFoldersTest {
  @Test
  void aMembersFileIsWrittenThoughItsFolderCannotBeSynced() throws IOException {
    try (FileSystem windows = ZeroFs.newFileSystem(Configuration.windows())) {
      Path file = windows.getPath("C:/data/node/identity.json");

      TextFile.replace(file, "n1");

      assertThat(Files.readString(file)).isEqualTo("n1");
      assertThatIOException().isThrownBy(() -> FileChannel.open(file.getParent()));
      assertThatIOException().isThrownBy(() -> Disk.real().syncFolder(file.resolveSibling("gone")));
    }
  }
}
