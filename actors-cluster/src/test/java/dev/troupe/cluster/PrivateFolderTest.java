package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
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
  void aFolderIsOpenIfAllAboveItAre(@TempDir Path top) throws IOException {
    assertThat(PrivateFolder.isOpen(top.getRoot())).isTrue();
    Path data = PrivateFolder.create(top.resolve("data"));
    Path inside = Files.setPosixFilePermissions(Files.createDirectory(data.resolve("gfs")), OPEN);
    assertThat(PrivateFolder.isOpen(data)).isFalse();
    assertThat(PrivateFolder.isOpen(inside)).isFalse();
  }
}
