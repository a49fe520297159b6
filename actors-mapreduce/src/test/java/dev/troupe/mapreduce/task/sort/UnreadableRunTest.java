package dev.troupe.mapreduce.task.sort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A folder stands in for a file with a bad sector: it can be opened, and each read fails. */
@EnabledOnOs(OS.LINUX)
class UnreadableRunTest {

  @TempDir Path folder;

  @Test
  void mapOutputIsReportedSoThatItsTaskRunsAgain() throws IOException {
    try (FileChannel file = FileChannel.open(folder)) {
      Fault fault = faultOf(file, 7);
      assertThat(fault.kind()).isEqualTo(Fault.Kind.DAMAGED_SEGMENT);
      assertThat(fault.map()).isEqualTo(7);
      assertThat(faultOf(file, Run.OWN).kind()).isEqualTo(Fault.Kind.DISK);
    }
  }

  @Test
  void aChannelThatAnInterruptHasClosedBlamesNoMapTask() throws IOException {
    FileChannel file = FileChannel.open(folder);
    file.close();
    assertThat(faultOf(file, 7).kind()).isEqualTo(Fault.Kind.DISK);
  }

  private static Fault faultOf(FileChannel file, int map) {
    return catchThrowableOfType(
            FaultException.class, () -> new SegmentReader(file, 0, 100, map, read -> {}).nextKey())
        .fault();
  }
}
