package dev.troupe.journal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.journal.Disk;
import dev.troupe.journal.TestStores;
import dev.troupe.journal.snapshot.Snapshot;
import dev.troupe.journal.snapshot.SnapshotFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFolderTest {
  private static final String MODE = "unix:mode";

  @TempDir Path dir;

  @BeforeEach
  void open() throws IOException {
    assertThat(OpenFolder.isOpen(Files.createDirectory(dir.resolve("below")))).isFalse();
    Files.delete(dir.resolve("below"));
    Files.setAttribute(dir, MODE, 0755);
    assumeTrue(OpenFolder.isOpen(dir), "needs an open folder for temporary files");
  }

  private List<Path> subfolders() throws IOException {
    try (Stream<Path> all = Files.list(dir)) {
      return all.filter(Files::isDirectory).toList();
    }
  }

  @Test
  void aJournalClosesItsFoldersWhetherTheyAreNewOrOld() throws IOException {
    TestStores.open(dir).close();
    new SnapshotFolder(Disk.real(), TestStores.settings(dir).snapshotsFolder())
        .save(new Snapshot("id", 1, 1, new byte[0], 1, "", new byte[1]));
    assertThat(subfolders()).hasSize(3).noneMatch(OpenFolder::isOpen);

    for (Path folder : subfolders()) {
      Files.setAttribute(folder, MODE, 0755);
    }
    TestStores.open(dir).close();
    assertThat(subfolders()).noneMatch(OpenFolder::isOpen);
    assertThat(OpenFolder.isOpen(dir)).as("which may have the application's files").isTrue();
  }

  @Test
  void theGroupKeepsItsRightsAndASharedFolderIsRefused() throws IOException {
    Files.setAttribute(dir, MODE, 01777);
    assertThatThrownBy(() -> OpenFolder.close(dir)).hasMessageContaining("chmod o-rwx");
    Files.setAttribute(dir, MODE, 02775);
    OpenFolder.close(dir);
    assertThat((Integer) Files.getAttribute(dir, MODE) & 07777).isEqualTo(02770);
  }
}
