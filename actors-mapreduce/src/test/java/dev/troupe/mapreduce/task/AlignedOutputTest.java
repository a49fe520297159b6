package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AlignedOutputTest {
  @Test
  void aFileGrowsByWholeBlocksAndEndsAsItWasWritten(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("a");
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      byte[] bytes = new byte[seed % 5 * AlignedOutput.BLOCK + seed % 3];
      random.nextBytes(bytes);
      try (AlignedOutput out = new AlignedOutput(file)) {
        for (int at = 0; at < bytes.length; ) {
          int count = random.nextInt(bytes.length - at + 1);
          out.write(bytes, at, count);
          at += count;
          assertThat(file).hasSize(at - at % AlignedOutput.BLOCK);
        }
      }
      assertThat(Arrays.mismatch(Files.readAllBytes(file), bytes)).isEqualTo(-1);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFullDiskFailsTheLastBytesToo() throws IOException {
    AlignedOutput out = new AlignedOutput(Path.of("/dev/full"));
    out.write(1);

    assertThatIOException().isThrownBy(out::close);
    assertThatIOException().isThrownBy(() -> out.write(2));
  }

  @Test
  void anInterruptedThreadWritesAndStaysInterrupted(@TempDir Path folder) throws IOException {
    Thread.currentThread().interrupt();
    try (AlignedOutput out = new AlignedOutput(folder.resolve("a"))) {
      out.write('a');
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(folder.resolve("a")).hasContent("a");
  }
}
