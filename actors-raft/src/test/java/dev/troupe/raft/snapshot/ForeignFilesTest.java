package dev.troupe.raft.snapshot;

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
  void besideSnapshots() throws IOException {
    create("0.snapshot", "own-letter.draft", "own-5.draft", "00000000000000000001-1.snapshot");
    SnapshotFiles files = new DirectorySnapshotFiles(folder);
    files.draft("own").close();
    files.deleteBefore(9);
    assertThat(folder.toFile().list()).containsOnly("0.snapshot", "own-letter.draft");
  }

  @Test
  void besideCheckpoints() throws IOException {
    create("0.checkpoint", "letter.draft", "5.draft", "00000000000000000001-1-0000002a.checkpoint");
    CheckpointFiles files = new CheckpointFiles(folder);
    files.endDraft(files.beginDraft());
    files.deleteBefore(9);
    assertThat(folder.toFile().list()).containsOnly("0.checkpoint", "letter.draft");
  }
}
