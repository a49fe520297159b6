package dev.troupe.mapreduce.scratch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.task.AlignedOutput;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class LocalGuardTest {
  private static final byte[] PIECE = new byte[8 << 20];

  @TempDir Path folder;

  private record OneMebibyte(Path folder) implements ScratchSpace {
    @Override
    public long measure() {
      return (1 << 20) - new FileBytes().addFolder(folder).sum();
    }

    @Override
    public String limit() {
      return "1 MiB";
    }
  }

  @Test
  void aRunBeyondItsRoomIsInterruptedAndLosesItsFiles() throws IOException {
    Path job = Files.createDirectory(folder.resolve("job"));
    LocalGuard.Tasks tasks =
        () -> {
          Files.write(job.resolve("spill"), PIECE);
          assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
        };
    assertThatThrownBy(() -> LocalGuard.within(List.of(new OneMebibyte(job)), job, tasks))
        .isInstanceOf(TaskFailure.class)
        .hasMessageContaining("no room for the job: 1 MiB");
    assertThat(job).doesNotExist();
    assertThat(Thread.interrupted()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theWriterOfADeletedFileFails(boolean aligned) {
    Path file = folder.resolve("file");
    assertThatThrownBy(
            () -> {
              try (OutputStream out =
                  aligned ? new AlignedOutput(file) : DeletionCheck.newOutputStream(file)) {
                Files.delete(file);
                out.write(PIECE);
              }
            })
        .hasMessageContaining("deleted while it was written");
  }
}
