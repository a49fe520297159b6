package dev.troupe.mapreduce.formats;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.LocalRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that a pipeline's last stage knows the day that its output folder names. */
class PipelineDayTest {
  record Sale(String shop, LocalDate day) {}

  @Test
  void aRowOfAnotherDayIsRefused(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("in.csv"), "shop,day\na,2026-12-01\n");
    Pipeline copy = in -> in.read(Sale.class).distinct().write(OutputKind.PARQUET);
    List<String> input = List.of(folder + "/in.csv");

    LocalRunner.run(copy, input, folder + "/sales/day=2026-12-01", Map.of());
    assertThatThrownBy(
            () -> LocalRunner.run(copy, input, folder + "/sales/day=2026-12-02", Map.of()))
        .hasMessageContaining("is not what the folder");
  }
}
