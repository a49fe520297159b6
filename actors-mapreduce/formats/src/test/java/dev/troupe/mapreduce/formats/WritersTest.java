package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.files;
import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.formats.metadata.ParquetMetadata;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what other programs have written, by the scripts in {@code resources/written}. */
class WritersTest {
  record Indexed(long id, long n) {}

  record Plain(long n) {}

  record Text(String text) {}

  record Json(String json) {}

  static class IndexedRows extends TableJobs.Copy<Indexed> {}

  static class PlainRows extends TableJobs.Copy<Plain> {}

  static class Texts extends TableJobs.Copy<Text> {}

  static class Jsons extends TableJobs.Copy<Json> {}

  private static final Path WRITTEN = Path.of("src/test/resources/written").toAbsolutePath();

  private final TableJobs jobs;

  WritersTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  /** The column's type, and then its values. */
  private static String read(String file, String column) throws IOException {
    byte[] bytes = Files.readAllBytes(WRITTEN.resolve(file));
    RandomInput input =
        new RandomInput() {
          @Override
          public long length() {
            return bytes.length;
          }

          @Override
          public void read(long offset, byte[] into, int at, int count) {
            System.arraycopy(bytes, (int) offset, into, at, count);
          }
        };
    try (Rows rows =
        BinaryFormat.named(BinaryFormat.nameOf(bytes).orElseThrow())
            .read(input, FileList.whole(file, bytes.length), column::equals, InputFilter.NONE)) {
      int index = ColumnNames.of(rows.columns()).indexOf(column);
      List<Object> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.value()[index]);
      }
      return rows.columns().get(index).typeName() + " " + PlainText.json(values).replace("\"", "");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          arrow.parquet|seconds|String [PT1M30S,null]
          arrow.parquet|nanos|String [-PT0.0000015S,PT0S]
          arrow.parquet|coded|String [PT0.001S,PT0.001S]
          arrow.parquet|nested|Map<String, List<record(Long n, String d)>> [{a:[{n:1,d:PT0.002S}]},null]
          arrow.parquet|local|LocalDateTime [2026-12-01T08:30:00,null]
          arrow.parquet|zoned|Instant [2026-12-01T08:30:00Z,null]
          arrow.parquet|date64|LocalDate [2026-12-01,null]
          arrow.parquet|uuid|String [00000000-0000-0000-0000-000000000005,null]
          arrow.parquet|bool8|Boolean [true,false]
          arrow.parquet|tensor|List<List<Long>> [[[0,1,2],[3,4,5]],[[6,7,8],[9,10,11]]]
          arrow-bare.parquet|at|Instant [2026-12-01T08:30:00Z]
          arrow-bare.parquet|day|LocalDate [2026-12-01]
          arrow-bare.parquet|time|LocalTime [08:30:00]
          pandas.parquet|span|String [PT1M30S,-PT48H,null]
          pandas.parquet|kind|String [b,a,null]
          pandas.parquet|range|record(Long left, Long right, String closed) \
          [{left:0,right:1,closed:left},{left:1,right:2,closed:left},{left:2,right:3,closed:left}]
          pandas.parquet|day|LocalDate [1969-12-31,1970-01-01,1970-01-02]
          pandas.parquet|month|String [1969-12,1970-01,1970-02]
          pandas.parquet|quarter|String [1969Q4,1970Q1,1970Q2]
          pandas.parquet|year|String [1969,1970,1971]
          pandas.parquet|key|String [a,a,b]
          pandas.parquet|__index_level_1__|Long [1,2,1]
          index-default.parquet|__index_level_0__|Long [0,1,2]
          fastparquet.parquet|id|Long [0,1,2]
          fastparquet.parquet|span|String [PT1M30S,-PT48H,null]
          fastparquet.parquet|at|LocalDateTime [2026-12-01T08:30:00,null,null]
          fastparquet-int96.parquet|at|LocalDateTime [2026-12-01T08:30:00,null,null]
          polars.parquet|spans|List<String> [[PT24H]]
          polars.parquet|size|String [a]
          polars.parquet|signed|BigDecimal [-5]
          polars.parquet|unsigned|BigDecimal [170141183460469231731687303715884105733]
          duckdb.parquet|span|String [P14M2DT3.5S]
          spark.parquet|months|String [P1Y2M]
          spark.parquet|span|String [-PT24H1.5S]
          spark.parquet|nested|Map<String, List<record(String b)>> [{a:[{b:PT3H}]}]
          spark.parquet|padded|String [ab ]
          spark.parquet|vector|record(Integer type, Integer size, List<Integer> indices, \
          List<Double> values) [{type:1,size:null,indices:null,values:[1.5,2.0]}]
          spark.avro|months|String [P1Y2M]
          spark.avro|span|String [-PT24H1.5S]
          spark.avro|nested|Map<String, List<record(String b)>> [{a:[{b:PT3H}]}]
          spark-2.4.parquet|day|LocalDate [1970-01-01,0001-01-01]
          spark-3.0.parquet|day|LocalDate [1970-01-01,0000-12-30]
          spark-3.1.parquet|at|Instant [2026-12-01T08:30:00Z,1850-01-01T00:00:00Z]
          spark-offset.parquet|at|Instant [1582-10-04T20:00:00Z]
          """)
  void aColumnHasTheMeaningThatItsWriterNoted(String file, String column, String expected)
      throws IOException {
    assertThat(read(file, column)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          arrow.parquet|permuted|row-major
          arrow.parquet|money|example.cents
          pandas.parquet|week|to_timestamp
          index-stale.parquet|id|index=True
          fastparquet.parquet|seconds|as_unit
          fastparquet-int96.parquet|micros|as_unit
          duckdb.parquet|variant|to_json
          duckdb.parquet|never|infinity
          duckdb.parquet|always|infinity
          duckdb.parquet|midnight|24:00
          spark.parquet|variant|to_json
          spark-2.4.parquet|at|time zone
          spark-3.0.parquet|at|time zone
          """)
  void orItIsRefusedByName(String file, String column, String advice) {
    assertThatThrownBy(() -> read(file, column))
        .hasMessageContainingAll("column " + column, advice);
  }

  @Test
  void aRefusedColumnFailsOnlyJobsThatReadIt() throws Exception {
    Path file = WRITTEN.resolve("index-stale.parquet");

    assertThat(lines(jobs.run(new PlainRows(), file))).hasSize(2);
    assertThatThrownBy(() -> jobs.run(new IndexedRows(), file, "job.skip-bad-records=true"))
        .hasMessageContainingAll(file.toString(), "column id", "index=True");
    assertThatThrownBy(() -> jobs.convert(file, "output.kind=csv"))
        .hasMessageContainingAll(file.toString(), "column id", "index=True");
  }

  @ParameterizedTest
  @CsvSource({"1.8.3,0001-01-01", "1.10.1,0001-01-01", "1.12.3,0000-12-30"})
  void aSparkThatNotesNoVersionIsKnownByItsLibrary(String library, LocalDate day)
      throws IOException {
    ParquetMetadata metadata =
        new ParquetMetadata(
            "parquet-mr version " + library + " (build 1)",
            Map.of(
                "org.apache.spark.sql.parquet.row.metadata",
                json("{'type':'struct','fields':[{'name':'day','type':'date'}]}")));

    assertThat(metadata.meaning().part("day").scalar(StoredType.DATE).ofNumber().apply(-719_164))
        .isEqualTo(day);
  }

  @Test
  void damagedMetadataIsNotPassedOver() {
    assertThatThrownBy(() -> read("arrow-damaged.parquet", "n"))
        .hasMessageContainingAll("damaged", "ARROW:schema");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spark-legacy.parquet",
        "spark-legacy-dates.parquet",
        "spark-legacy-int96.parquet",
        "spark-legacy-micros.parquet",
        "spark-legacy.avro",
        "spark-gregorian.avro"
      })
  void sparksOldDatesAreTheSameInEachCalendar(String file) throws IOException {
    String days = "[0001-01-01%1$s,1582-10-04%1$s,1850-06-01%1$s,2026-12-01%1$s]";

    assertThat(read(file, "day")).isEqualTo("LocalDate " + days.formatted(""));
    assertThat(read(file, "at")).isEqualTo("Instant " + days.formatted("T12:00:00Z"));
    assertThat(read(file, "local")).isEqualTo("LocalDateTime " + days.formatted("T12:00:00"));
    assertThat(read(file, "days")).contains("[[0001-01-01],");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          index-default.parquet|n 7 8 9
          index-default-stale.parquet|n 8 9
          index-unnamed.parquet|n,__index_level_0__ 7,10 8,8 9,6
          index-as-column.parquet|n,__index_level_0__ 7,0 8,1 9,2
          """)
  void convertKeepsAnIndexUnlessItOnlyNumbersTheRows(String file, String expected)
      throws Exception {
    assertThat(lines(jobs.convert(WRITTEN.resolve(file), "output.kind=csv")))
        .containsExactly(expected.split(" ", -1));
  }

  @Test
  void aRangeIndexGoesOnInEachSplit() throws Exception {
    Path output =
        jobs.run(new IndexedRows(), WRITTEN.resolve("index-groups.parquet"), "job.split-bytes=150");

    assertThat(files(output)).filteredOn(part -> part.toFile().length() > 0).hasSizeGreaterThan(1);
    assertThat(lines(output))
        .isEqualTo(
            IntStream.range(0, 10)
                .mapToObj(n -> json("{'id':%s,'n':%s}".formatted(100 + 5 * n, n)))
                .toList());
  }

  @Test
  void jsonStaysAsItIs() throws Exception {
    String object = json("{'json':'{ \\'a\\': 1.50 }'}");

    assertThat(lines(jobs.run(new Jsons(), WRITTEN.resolve("duckdb.parquet"))))
        .containsExactly(object);
    assertThat(lines(jobs.run(new Jsons(), WRITTEN.resolve("arrow.parquet"))))
        .containsExactly(object, json("{'json':'\\'2026-12-01\\''}"));
  }

  @Test
  void brotliIsReadAndItsDamageNamed() throws Exception {
    Path file = WRITTEN.resolve("brotli.parquet");
    byte[] damaged = Files.readAllBytes(file);
    Arrays.fill(damaged, 40, 80, (byte) -1);

    assertThat(lines(jobs.run(new Texts(), file)))
        .isEqualTo(
            IntStream.range(0, 500)
                .mapToObj(n -> json("{'text':'%s'}".formatted(("row " + n + " ").repeat(20))))
                .toList());
    assertThatThrownBy(
            () -> jobs.run(new Texts(), Files.write(jobs.folder().resolve("bad"), damaged)))
        .isInstanceOf(TaskFailure.class)
        .hasMessageContainingAll("damaged", "Brotli");
  }
}
