package dev.troupe.mapreduce.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.streaming.StreamingJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Local runs over input that is binary, changes, or ends the mapper. */
@Timeout(120)
class DoubtfulInputTest {
  @TempDir Path folder;

  private SortedMap<String, Long> run(Job job, byte[] input, Map<String, String> parameters)
      throws IOException, TaskFailure {
    Path file = Files.write(folder.resolve("in"), input);
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    return LocalRunner.run(
        TestJobs.spec(job, file, folder.resolve("out"), parameters), getClass().getClassLoader());
  }

  private void stream(String mapper, byte[] input) throws IOException, TaskFailure {
    run(new StreamingJob(), input, Map.of(StreamingJob.MAPPER, mapper));
  }

  /** The first bytes of what pyarrow writes for pandas. */
  @ParameterizedTest
  @CsvSource({"ORC, 4f52430a061204080250000a180a0300", "Feather, 4152524f57310000ffffffffa8000000"})
  void aKnownFormatIsNamed(String format, String head) {
    assertThatThrownBy(() -> stream("cat", HexFormat.of().parseHex(head)))
        .hasMessageContaining("/in is in the format " + format);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2_000})
  void anUnknownFormatIsReadOnlyOnRequest(int headerOfText) throws Exception {
    byte[] bytes = new byte[4_000];
    new Random(1).nextBytes(bytes);
    Arrays.fill(bytes, 0, headerOfText, (byte) 'a');
    assertThatThrownBy(() -> stream("cat", bytes)).hasMessageContaining("seems to be binary");
    run(new StreamingJob(), bytes, Map.of(StreamingJob.MAPPER, "cat", "input.binary", "text"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1", "UTF-16LE", "UTF-16"})
  void textIsNotTakenForBinary(String charset) throws Exception {
    stream("cat", "ORC\nMüller\1a\2b\t\33[0m\n".repeat(50).getBytes(charset));
    assertThat(folder.resolve("out")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"echo b > $f", "echo b >> $f", "rm $f", "mv $f $f.1", "cp -p $f $f.1; mv $f.1 $f"})
  void aFileThatChangesIsNamed(String change) {
    assertThatThrownBy(
            () -> stream("sh -c 'f=$map_input_file; " + change + "'", "a\n".getBytes(UTF_8)))
        .hasMessageContaining("/in was changed or removed");
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExceptionNamesTheLinesOfCodeAndInput(boolean inSample) {
    Job job =
        builder ->
            builder
                .mapper(TestJobs.Picky.class)
                .reducer(Same.class)
                .partitioner(inSample ? RangePartitioner.class : null);
    assertThatThrownBy(() -> run(job, "good\ngood\nbad one\n".getBytes(UTF_8), Map.of()))
        .hasMessageMatching(
            ".*, at TestJobs.java:\\d+ \\(in .*/in, at byte 10, line 3: bad one\\)");
  }
}
