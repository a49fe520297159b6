package dev.troupe.mapreduce.task.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.AlignedOutput;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.output.PairWriter;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one job writes as pairs the next one reads, each pair in one split. */
class PairsSplitTest {

  private static final int MAX = 1 << 20;

  private final Codec<String> keys = Codecs.of(String.class);
  private final Codec<Long> values = Codecs.of(Long.class);
  private final List<String> written = new ArrayList<>();

  @TempDir Path folder;
  private byte[] file;

  @BeforeEach
  void write() throws Exception {
    Path path = folder.resolve("pairs");
    JobSpec job =
        JobBuilder.describe(
            builder -> {
              new WordCount().define(builder);
              builder.output(OutputKind.PAIRS);
            },
            List.of("/in"),
            "/out",
            Map.of(),
            Optional.empty());
    try (PairWriter<String, Long> writer =
        PairWriter.of(job, () -> new AlignedOutput(path), keys, values, MAX)) {
      for (long i = 0; i < 3_000; i++) {
        // Some pairs are longer than a page, or than two.
        String key = i + "-" + "k".repeat(i % 1_000 == 500 ? 150_000 : (int) (i % 90));
        writer.write(key, i);
        written.add(key + "=" + i);
      }
    }
    file = Files.readAllBytes(path);
  }

  private <V> List<String> read(long splitBytes, Codec<V> valueCodec) {
    List<String> pairs = new ArrayList<>();
    for (long start = 0; start < file.length; start += splitBytes) {
      Split split =
          new Split("/in/p", start, Math.min(file.length, start + splitBytes), file.length);
      SplitCut cut = new PairsCut(split);
      ByteArrayOutputStream local = new ByteArrayOutputStream();
      for (int at = (int) cut.from(); !cut.isComplete() && at < file.length; at += 10_001) {
        local.write(file, at, cut.take(file, at, Math.min(10_001, file.length - at)));
      }
      BadInput bad = new BadInput("/in/p", false);
      PairsReader<String, V> reader =
          new PairsReader<>(
              new ByteArrayInputStream(local.toByteArray()), split, keys, valueCodec, MAX, bad);
      while (reader.next()) {
        pairs.add(reader.key() + "=" + reader.value());
      }
    }
    return pairs;
  }

  @ParameterizedTest
  @ValueSource(longs = {20_000, 65_536, 100_000, 131_072, 1L << 30})
  void eachPairIsReadOnce(long splitBytes) {
    assertThat(read(splitBytes, values)).isEqualTo(written);
  }

  @Test
  void otherTypesAreRefusedByName() {
    assertThatThrownBy(() -> read(1L << 30, Codecs.of(Double.class)))
        .hasMessageContaining(
            "the pairs are (String, Long), and the mapper takes (String, Double)");
  }

  @Test
  void damageAndOtherFilesAreSeen() {
    file[100_000] ^= 1;
    assertThatThrownBy(() -> read(1L << 30, values)).hasMessageContaining("/in/p, at byte 65536");
    file = new byte[] {1, 2, 3};
    assertThatThrownBy(() -> read(1L << 30, values)).hasMessageContaining("no file of pairs");
  }
}
