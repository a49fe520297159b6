package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class TaskStatusTest {
  /** The compiler copies the value of {@link TaskStatus#BYTES} into a program. */
  @Test
  void theMemoryThatAReleaseAsksForIsEnough() {
    TaskStatus status = new TaskStatus(ByteBuffer.allocate(32));
    status.reset();
    status.begin(10);
    status.record(3);

    assertThat(status.record()).isEqualTo(3);
  }
}
