package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows how a pipeline learns of values and columns that do not fit Parquet. */
class PipelineValuesTest {

  record Cents(int day, @Decimal(precision = 3, scale = 2) BigDecimal value) {}

  record Event(Instant at, long total) {}

  record Misspelled(Optional<Long> totl) {}

  private static final Pipeline EVENTS = in -> in.read(Event.class).write(PARQUET);

  @TempDir Path folder;

  private void run(Pipeline pipeline, String from, String to, String times) throws Exception {
    try (JobLoader loader = JobLoader.of(getClass().getClassLoader())) {
      LocalRunner.toEnd(
          pipeline,
          List.of(folder + "/" + from),
          folder + "/" + to,
          Map.of("output.timestamps", times),
          loader);
    }
  }

  @Test
  void aUnitTestSeesADecimalOverflow() {
    for (String[] folders : new String[][] {{}, {"day"}}) {
      Pipeline cents = in -> in.read(Cents.class).write(PARQUET, folders);
      assertThatThrownBy(() -> InMemory.run(cents, List.of(new Cents(1, BigDecimal.TEN))))
          .isInstanceOf(InvalidJobException.class)
          .hasMessageStartingWith("PipelineValuesTest.java:")
          .hasMessageContaining("does not fit decimal(3, 2)");
    }
  }

  @Test
  void nanosecondsFailUnlessTheyAreCut() throws Exception {
    Files.writeString(folder.resolve("text"), "at,total\n2026-01-01T00:00:00.123456789Z,1\n");
    run(EVENTS, "text", "nanos", "nanos");
    run(EVENTS, "nanos", "cut", "truncated");
    run(EVENTS, "cut", "again", "micros");
    run(in -> in.read(Event.class).write(CSV), "again", "report", "micros");
    assertThat(folder.resolve("report/part-m-00000.csv")).content().contains("00.123456Z");

    for (String input : List.of("text", "nanos")) {
      assertThatThrownBy(() -> run(EVENTS, input, "failed", "micros"))
          .hasMessageContaining("output.timestamps=truncated");
    }
  }

  @Test
  void anOptionalWithoutAColumnIsRefused() throws Exception {
    Files.writeString(folder.resolve("text"), "at,total\n2026-01-01T00:00:00Z,1\n");
    run(EVENTS, "text", "table", "micros");
    assertThatThrownBy(
            () -> run(in -> in.read(Misspelled.class).write(CSV), "table", "report", "micros"))
        .hasMessageContaining("no column totl")
        .hasMessageContaining("mean total");
  }
}
