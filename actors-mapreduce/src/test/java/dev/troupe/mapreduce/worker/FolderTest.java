package dev.troupe.mapreduce.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A streaming job's program runs in the attempt's folder, and may leave anything there. */
@DisabledOnOs(OS.WINDOWS)
class FolderTest {

  private static final AttemptId ATTEMPT = new AttemptId("job", TaskId.map(0), 0);

  @TempDir Path folder;

  @Test
  void aLinkIsDeletedWithoutWhatItLeadsTo() throws IOException {
    Path models = Files.createDirectory(folder.resolve("models"));
    Path model = Files.writeString(models.resolve("model"), "precious");
    Folder worker = new Folder(folder.resolve("worker"));
    Path attempt = worker.begin(ATTEMPT);
    Files.createSymbolicLink(attempt.resolve("models"), models);

    worker.end(ATTEMPT);

    assertThat(attempt).doesNotExist();
    assertThat(model).hasContent("precious");
  }

  @Test
  void otherPeoplesFilesAreNoJobs() throws IOException {
    Path thesis = Files.createDirectories(folder.resolve("thesis/attempts/first"));
    Files.createFile(folder.resolve("notes.txt"));
    Files.createDirectories(folder.resolve("earlier/attempts/reduce-00000-0"));
    Folder worker = new Folder(folder);
    worker.jar("job");

    assertThat(List.of(worker.restart(), worker.restart())).containsOnly(List.of("earlier", "job"));
    assertThat(thesis).exists();
  }

  /** Only a user without privileges is stopped by permissions. */
  @Test
  void aReadOnlyFolderDoesNotStopTheRestart() throws IOException {
    Folder worker = new Folder(folder);
    Path attempt = worker.begin(ATTEMPT);
    Path cache = Files.createDirectory(attempt.resolve("cache"));
    Files.createFile(cache.resolve("entry"));
    assertThat(cache.toFile().setWritable(false)).isTrue();

    assertThat(worker.restart()).containsExactly("job");

    assertThat(attempt).doesNotExist();
  }
}
