package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.journal.disk.OpenFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFolderTest {
  private static final Set<PosixFilePermission> OPEN = PosixFilePermissions.fromString("rwxr-xr-x");

  @Test
  void aNewFolderIsPrivateAndAnOldOneStays(@TempDir Path top) throws IOException {
    Path data = PrivateFolder.create(top.resolve("a/data"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
        .isEqualTo("rwx------");
    Files.setPosixFilePermissions(data, OPEN);
    assertThat(Files.getPosixFilePermissions(PrivateFolder.create(data))).isEqualTo(OPEN);
  }

  @Test
  void inAnOpenFolderTheSystemsOwnAreClosed(@TempDir Path data) throws IOException {
    assertThat(PrivateFolder.below(data, "gfs")).as("in a closed one").doesNotExist();
    Files.setPosixFilePermissions(data, OPEN);
    assumeTrue(OpenFolder.isOpen(data), "needs an open folder for temporary files");
    Files.setPosixFilePermissions(Files.createDirectory(data.resolve("craq")), OPEN);
    for (String role : List.of("gfs", "craq")) {
      Path folder = PrivateFolder.below(data, role);
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
          .endsWith("---");
    }
    assertThat(Files.getPosixFilePermissions(data)).isEqualTo(OPEN);
  }
}
