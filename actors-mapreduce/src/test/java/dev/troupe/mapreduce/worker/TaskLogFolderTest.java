package dev.troupe.mapreduce.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskLogFolderTest {

  @TempDir Path top;
  private Path root;
  private TaskLogFolder logs;

  @BeforeEach
  void open() {
    root = top.resolve("logs");
    TaskLogFolder.Limits limits = new TaskLogFolder.Limits(64 << 10, Duration.ofDays(7));
    logs = new TaskLogFolder(root, limits, NodeClock.system());
  }

  private AttemptId write(String job, int map, String text, Duration age) throws IOException {
    AttemptId attempt = new AttemptId(job, TaskId.map(map), 0);
    try (OutputStream out = logs.open(attempt)) {
      out.write(text.getBytes(UTF_8));
      Files.setLastModifiedTime(
          root.resolve(job + "/" + attempt.task() + "-0.log"),
          FileTime.from(Instant.now().minus(age)));
    }
    return attempt;
  }

  private List<Integer> maps(String job) {
    return logs.list("n1", job, Optional.empty()).stream()
        .map(log -> log.attempt().task().number())
        .toList();
  }

  @Test
  void listsAndReadsOnlyWhatIsAskedFor() throws IOException {
    write("job", 123_456, "last", Duration.ZERO);
    AttemptId attempt = write("job", 99_999, "hello", Duration.ZERO);
    write("other", 1, "other", Duration.ZERO);

    assertThat(maps("job")).containsExactly(99_999, 123_456);
    assertThat(logs.list("n1", "job", TaskLogs.task("map-99999")))
        .containsExactly(new TaskLog("n1", attempt, 5));
    assertThat(logs.read(attempt, 1, 3)).asString(UTF_8).isEqualTo("ell");
    assertThat(logs.read(attempt, Long.MAX_VALUE, 3)).isEmpty();
    assertThat(maps("../logs/job")).isEmpty();
    assertThat(logs.read(new AttemptId("../logs/job", attempt.task(), 0), 0, 3)).isEmpty();
  }

  @Test
  void oneUsersLogsDoNotPushOutAnothers() throws IOException {
    write("ann__a-0123456789abcdef", 0, "hers", Duration.ofHours(1));
    for (int i = 0; i < 40; i++) {
      write("bob__b-0123456789abcdef", i, "his", Duration.ofMinutes(40 - i));
    }
    assertThat(maps("ann__a-0123456789abcdef")).containsExactly(0);
    assertThat(maps("bob__b-0123456789abcdef")).hasSizeLessThan(16).endsWith(39);
  }

  @Test
  void theOldestGoWhenThereAreTooManyOrTheyAreTooLarge() throws IOException {
    for (int i = 0; i < 100; i++) {
      write("job", i, "short", Duration.ofMinutes(100 - i));
      assertThat(maps("job")).hasSizeLessThanOrEqualTo(16).endsWith(i);
    }
    write("job", 100, "x".repeat(50 << 10), Duration.ZERO);
    assertThat(maps("job")).containsExactly(99, 100);
  }

  @Test
  void otherPeoplesFilesStay() throws IOException {
    Path old = Files.createFile(Files.createDirectories(root.resolve("mine")).resolve("run-1.log"));
    Files.setLastModifiedTime(old, FileTime.fromMillis(0));
    Path notes = Files.createFile(root.resolve("notes.txt"));
    logs.trim();
    assertThat(List.of(old, notes)).allMatch(Files::exists);
  }

  @Test
  void oldLogsGoWithTheirFolder() throws IOException {
    write("old", 0, "a", Duration.ofDays(8));
    write("recent", 0, "a", Duration.ofDays(6));
    logs.trim();
    assertThat(root.toFile().list()).containsExactly("recent");
  }

  @Test
  void controlCharactersAreSpelledOut() {
    String turn = Character.toString(0x202e);
    assertThat(TaskLogs.printable("\033[2J\u009bä\tb\r\nc\rd\007" + turn + "$1\\"))
        .isEqualTo("\\u001b[2J\\u009bä\tb\nc\\u000dd\\u0007\\u202e$1\\");
  }
}
