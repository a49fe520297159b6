package dev.troupe.frangipani.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountPointTest {
  @Test
  void withoutFuseTheMessageNamesThePackage(@TempDir Path empty) {
    assertThatThrownBy(() -> MountPoint.requireHelper("Linux", empty.toString()))
        .hasMessageContaining("package fuse3");
    assertThatThrownBy(() -> MountPoint.requireHelper("Mac OS X", ""))
        .hasMessageContaining("needs Linux");
  }

  @Test
  void anUnmountSucceedsOnlyIfTheProcessConfirms() throws IOException {
    try (ExitReport gone = new ExitReport(Integer.MAX_VALUE, WriteBuffers.unnamedFile("report"))) {
      assertThatThrownBy(() -> gone.await(Duration.ofMinutes(1)))
          .hasMessageContaining("may be lost");
      gone.confirm();
      gone.await(Duration.ZERO);
    }
  }

  @Test
  void onlyAMountOfFrangipaniIsFoundInTheKernelsTable() {
    String table =
        "troupe-12 /my\\040files\\134 fuse.troupe rw 0 0\ntroupe-13 /other fuse.sshfs rw 0 0\n";
    assertThat(MountPoint.processIn(table, Path.of("/my files\\"))).hasValue(12L);
    assertThat(MountPoint.processIn(table, Path.of("/other"))).isEmpty();
  }
}
