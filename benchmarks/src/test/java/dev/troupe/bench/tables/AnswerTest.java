package dev.troupe.bench.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnswerTest {
  @TempDir private Path folder;

  /** Writes a number to each of some files, as a decimal of its own scale or as a double. */
  private Answer answer(String column, Object... numbers) throws IOException {
    Path table = Files.createTempDirectory(folder, "answer");
    for (int part = 0; part < numbers.length; part++) {
      Column type =
          numbers[part] instanceof BigDecimal decimal
              ? Column.decimal(column, 38, decimal.scale())
              : Column.of(column, Kind.DOUBLE);
      try (RowWriter out = ParquetFiles.writer(table, part, List.of(type))) {
        out.write(new Object[] {numbers[part]});
      }
    }
    return Answer.read(table);
  }

  @Test
  void sumsMustBeExactInAnyScale() throws IOException {
    Answer sum = answer("revenue", new BigDecimal("1.25"));
    assertThat(answer("revenue", new BigDecimal("1.250000")).differenceFrom(sum)).isEmpty();
    assertThat(answer("revenue", new BigDecimal("1.25000001")).differenceFrom(sum))
        .contains("row 1 is [1.25000001], not [1.25]");
  }

  @Test
  void meansMayBeRoundedToSixPlaces() throws IOException {
    Answer mean = answer("meanPrice", 2.0 / 3);
    assertThat(answer("mean_price", new BigDecimal("0.666667")).differenceFrom(mean)).isEmpty();
    assertThat(answer("mean_price", new BigDecimal("0.666668")).differenceFrom(mean)).isPresent();
  }

  @Test
  void theOrderAndTheNumberOfRowsCount() throws IOException {
    Answer two = answer("key", 1.0, 2.0);
    assertThat(answer("key", 2.0, 1.0).differenceFrom(two)).isPresent();
    assertThat(answer("key", 1.0).differenceFrom(two)).contains("1 rows, not 2");
  }
}
