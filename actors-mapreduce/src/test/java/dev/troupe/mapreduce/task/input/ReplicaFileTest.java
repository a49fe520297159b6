package dev.troupe.mapreduce.task.input;

import static dev.troupe.gfs.GfsLimits.BLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import dev.troupe.mapreduce.task.table.RangeCut;
import dev.troupe.mapreduce.task.table.RangeFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file of four chunks, of which the node lacks the second. */
class ReplicaFileTest {
  private static final int CHUNK = 20 * BLOCK;
  private static final int LENGTH = 3 * CHUNK + BLOCK + 77;
  private static final List<Range> RANGES =
      List.of(new Range(5, 2 * CHUNK + 100), new Range(2 * CHUNK + BLOCK + 1, LENGTH));

  private final byte[] content = new byte[LENGTH];
  private final Random random = new Random(1);
  @TempDir Path folder;
  private RangeFile copy;
  private ReplicaFile file;

  @BeforeEach
  void open() throws IOException {
    random.nextBytes(content);
    TableRanges ranges =
        new TableRanges(RANGES, CHUNK, Map.of(0, replica(0), 2, replica(2), 3, replica(3)));
    assertThat(ranges.elsewhere()).containsExactly(new Range(CHUNK, 2 * CHUNK));
    Path input = folder.resolve(TableRanges.INPUT);
    try (OutputStream out = Files.newOutputStream(input)) {
      out.write(RangeCut.header(ranges.elsewhere().get(0)));
      out.write(content, CHUNK, CHUNK);
    }
    ranges.addTo(input);
    copy = new RangeFile(input, LENGTH);
    file = new ReplicaFile(TableRanges.of(input), copy);
  }

  @AfterEach
  void close() throws IOException {
    copy.close();
  }

  private Path path(int chunk) {
    return folder.resolve("%016x.chunk".formatted(chunk));
  }

  private LocalReplica replica(int chunk) throws IOException {
    byte[] bytes =
        Arrays.copyOfRange(content, chunk * CHUNK, Math.min(LENGTH, (chunk + 1) * CHUNK));
    Files.write(path(chunk), bytes);
    int[] sums = new int[(bytes.length + BLOCK - 1) / BLOCK];
    for (int i = 0; i < sums.length; i++) {
      CRC32C sum = new CRC32C();
      sum.update(bytes, i * BLOCK, Math.min(BLOCK, bytes.length - i * BLOCK));
      sums[i] = (int) sum.getValue();
    }
    return new LocalReplica(folder.toString(), chunk, bytes.length, sums);
  }

  @Test
  void anyPartOfARangeHasTheFilesBytes() throws IOException {
    for (Range range : RANGES) {
      check(range.start(), range.end());
      for (int i = 0; i < 200; i++) {
        long start = random.nextLong(range.start(), range.end());
        check(start, Math.min(range.end(), start + random.nextInt(1 << random.nextInt(21))));
      }
    }
    assertThatThrownBy(() -> file.bytes(new Range(2 * CHUNK, 2 * CHUNK + 101)))
        .isInstanceOf(EOFException.class);
  }

  private void check(long start, long end) throws IOException {
    byte[] expected = Arrays.copyOfRange(content, (int) start, (int) end);
    assertThat(Arrays.mismatch(file.bytes(new Range(start, end)), expected))
        .as("from %s to %s", start, end)
        .isEqualTo(-1);
  }

  @Test
  void noByteOfADamagedBlockIsGiven() throws IOException {
    byte[] bytes = Files.readAllBytes(path(0));
    bytes[2 * BLOCK - 1] ^= 1;
    Files.write(path(0), bytes);

    for (int length : List.of(1, 3 * BLOCK)) {
      assertThatThrownBy(() -> file.bytes(new Range(BLOCK, BLOCK + length)))
          .isInstanceOf(FaultException.class)
          .hasMessageContaining("block 1 is not what was written");
    }
  }
}
