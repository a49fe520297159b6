package dev.troupe.mapreduce.task;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.mapreduce.task.output.OutputRing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class OutputRingTest {
  private static final int PIECE = GfsLimits.PIECE;

  private final CountDownLatch waits = new CountDownLatch(1);
  private OutputRing ring;
  private Thread thread;

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    ring = OutputRing.in(folder);
    ring.create();
  }

  private void waited(long pauses) {
    if (pauses > 0) {
      waits.countDown();
    }
  }

  /** Writes as a task does, in parts of any size. */
  private FutureTask<Void> write(byte[] bytes) {
    FutureTask<Void> task =
        new FutureTask<>(
            () -> {
              Random random = new Random(bytes.length);
              try (AlignedOutput out = new AlignedOutput(ring.writer(this::waited))) {
                for (int at = 0; at < bytes.length; ) {
                  int count = Math.min(bytes.length - at, random.nextInt(1 << random.nextInt(22)));
                  out.write(bytes, at, count);
                  at += count;
                }
              }
              return null;
            });
    thread = new Thread(task);
    thread.start();
    return task;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, PIECE - 1, PIECE, 8 * PIECE, 8 * PIECE + 1, 37 * PIECE + 12_345})
  void allBytesComeOutOfAFileThatStaysSmall(int length) throws Exception {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    FutureTask<Void> task = write(bytes);

    ByteArrayOutputStream taken = new ByteArrayOutputStream();
    for (long number = 0; taken.size() < length; ) {
      List<byte[]> pieces = ring.take(number);
      pieces.forEach(taken::writeBytes);
      number += pieces.size();
    }
    task.get();

    assertThat(taken.toByteArray()).isEqualTo(bytes);
    assertThat(ring.take((length + PIECE - 1) / PIECE)).isEmpty();
    assertThat(Files.size(ring.path())).isLessThanOrEqualTo(9L * PIECE);
  }

  @Test
  void aTaskThatWaitsForASlotFailsWhenItsWorkerGivesUp() throws InterruptedException {
    FutureTask<Void> task = write(new byte[20 * PIECE]);
    waits.await();
    ring.giveUp();

    assertThatThrownBy(() -> task.get(30, SECONDS)).hasMessageContaining("has given up");
  }

  /** Closing the output must not wait for the slot again. */
  @Test
  void orWhenItIsInterrupted() throws InterruptedException {
    FutureTask<Void> task = write(new byte[20 * PIECE]);
    waits.await();
    thread.interrupt();

    assertThatThrownBy(() -> task.get(30, SECONDS))
        .hasCauseInstanceOf(ClosedByInterruptException.class);
  }

  @Test
  void anInterruptThatAJobHasLeftDoesNotCostTheLastPiece() throws IOException {
    Thread.currentThread().interrupt();
    try (AlignedOutput out = new AlignedOutput(ring.writer(pauses -> {}))) {
      out.write(7);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }

    assertThat(ring.take(0)).containsExactly(new byte[] {7});
  }
}
