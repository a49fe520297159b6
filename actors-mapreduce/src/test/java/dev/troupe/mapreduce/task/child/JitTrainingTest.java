package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A child JVM ignores a failed training, and would only be slower for it. */
@Tag("slow")
class JitTrainingTest {
  @Test
  void allItsTasksSucceed() {
    assertThatNoException().isThrownBy(() -> JitTraining.run(() -> true));
  }
}
