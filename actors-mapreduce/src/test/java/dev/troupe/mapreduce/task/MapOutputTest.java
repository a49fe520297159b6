package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.jobs.Same;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job with a combiner counts equal pairs, which must not show in its output or counters. */
class MapOutputTest {

  private static final List<String> STEMS =
      List.of("", "a", "é", "seven__", "thirteen_____", "longer than a counted key");

  @TempDir Path folder;

  /** Emits the key and the number that each line has. */
  public static final class Pairs implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      int tab = line.indexOf('\t');
      context.emit(line.substring(0, tab), Long.valueOf(line.substring(tab + 1)));
    }
  }

  /** Java has one object for 1, and a new one for each 1000. */
  @ParameterizedTest
  @CsvSource({"1, 20000", "1, 1000000", "1000, 20000"})
  void valuesKeepTheirOrderWhenAnotherOneComes(long usual, int bufferBytes) throws Exception {
    Random random = new Random(usual);
    StringBuilder text = new StringBuilder();
    for (int line = 0; line < 6_000; line++) {
      String key = STEMS.get(random.nextInt(STEMS.size())) + random.nextInt(40);
      long value = line > 4_000 && random.nextInt(9) == 0 ? usual + 1 : usual;
      text.append(key).append('\t').append(value).append('\n');
    }
    Path input = Files.writeString(folder.resolve("input"), text);
    Job plain = TestJobs.of(Pairs.class);
    Job combining = job -> plain.define(job.combiner(Same.class));
    SplitRun without = runIn("without", bufferBytes);
    SplitRun with = runIn("with", bufferBytes);
    Path output = folder.resolve("unused");

    assertThat(with.run(TestJobs.spec(combining, input, output, Map.of())))
        .isEqualTo(without.run(TestJobs.spec(plain, input, output, Map.of())));
    assertThat(with.counters())
        .containsEntry(Counters.MAP_OUTPUT_RECORDS, 6_000L)
        .containsEntry(
            Counters.MAP_OUTPUT_BYTES, without.counters().get(Counters.MAP_OUTPUT_BYTES));
  }

  private SplitRun runIn(String name, int bufferBytes) {
    EngineSettings settings = new EngineSettings(bufferBytes, 8, false);
    return new SplitRun(
        new InProcessRunner(Runnable::run, settings), folder.resolve(name), 1 << 20);
  }

  /** Fails at its first call. */
  public static final class Fails implements Reducer<String, Long, String, Long> {
    @Override
    public void reduce(String key, Iterable<Long> values, Context<String, Long> context) {
      throw new IllegalStateException("cannot combine");
    }
  }

  @Test
  void aCombinersFailureIsNotBlamedOnTheRecordThatFilledTheBuffer() throws Exception {
    StringBuilder text = new StringBuilder();
    for (int line = 0; line < 20_000; line++) {
      text.append(line % 9).append('\t').append(line).append('\n');
    }
    Path input = Files.writeString(folder.resolve("input"), text);
    Job failing = job -> TestJobs.of(Pairs.class).define(job.combiner(Fails.class));
    JobSpec spec = TestJobs.spec(failing, input, folder.resolve("unused"), Map.of());
    assertThatThrownBy(() -> runIn("run", 20_000).run(spec))
        .hasMessageContaining("cannot combine")
        .isInstanceOfSatisfying(
            TaskFailure.class, failure -> assertThat(failure.fault().record()).isEqualTo(-1));
  }
}
