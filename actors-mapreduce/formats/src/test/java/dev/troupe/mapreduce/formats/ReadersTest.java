package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.files;
import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that Parquet gets no type for which Spark refuses the whole file. */
class ReadersTest {
  record Pause(Optional<LocalTime> from, String note) {}

  record Shop(LocalTime opens, List<Pause> pauses, Map<LocalTime, LocalTime> shifts) {}

  record Wide(BigDecimal wide) {}

  static class Shops extends TableJobs.Copy<Shop> {}

  static class Wides extends TableJobs.Copy<Wide> {}

  private static final String SHOP =
      json(
          "{'opens':'00:00:00','pauses':[{'from':null,'note':'12:00'},"
              + "{'from':'23:59:59.999999','note':''}],'shifts':{'08:00:00':'16:30:00.5'}}");

  private final TableJobs jobs;

  ReadersTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  /** The logical types of the leaves. */
  private static List<String> types(Path table) throws IOException {
    byte[] bytes = Files.readAllBytes(files(table).get(0));
    int end = bytes.length - 2 * Integer.BYTES;
    int length = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(end);
    return Util.readFileMetaData(new ByteArrayInputStream(bytes, end - length, length))
        .schema
        .stream()
        .filter(SchemaElement::isSetType)
        .map(leaf -> leaf.logicalType.getSetField().name())
        .toList();
  }

  @Test
  void aTimeOfDayIsAStringThatTroupeKnowsAgain() throws Exception {
    Path table = jobs.run(new Shops(), jobs.file("in", SHOP), "output.kind=parquet");
    Path converted = jobs.convert(table, "output.kind=parquet", "output.times=native");

    assertThat(types(table)).hasSize(5).containsOnly("STRING");
    assertThat(types(converted)).containsExactly("TIME", "TIME", "STRING", "TIME", "TIME");
    assertThat(lines(jobs.run(new Shops(), table))).containsExactly(SHOP);
    assertThat(lines(jobs.run(new Shops(), converted))).containsExactly(SHOP);
    assertThatThrownBy(() -> jobs.convert(table, "output.kind=parquet", "output.times=time"))
        .hasMessageContainingAll("output.times", "native");
  }

  @Test
  void aDecimalOfMoreThan38DigitsIsAString() throws Exception {
    Path wide = Path.of("src/test/resources/written/arrow-wide.parquet").toAbsolutePath();
    Path table = jobs.convert(wide, "output.kind=parquet");

    assertThat(types(table)).containsExactly("STRING");
    assertThat(lines(jobs.run(new Wides(), table)))
        .containsExactly(json("{'wide':" + "9".repeat(45) + ".5}"));
  }
}
