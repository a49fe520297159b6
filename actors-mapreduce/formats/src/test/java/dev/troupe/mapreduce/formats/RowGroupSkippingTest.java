package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.Filters.between;
import static dev.troupe.mapreduce.formats.Filters.is;
import static dev.troupe.mapreduce.formats.Filters.where;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.LocalFiles;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.BinaryRows;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.RangeFile;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A declared filter skips Parquet's row groups, but never one with a row that matches. */
class RowGroupSkippingTest {
  static class Days extends TableJobs.Copy<Day> {}

  record Day(LocalDate day) {}

  private static final Path WRITTEN = Path.of("src/test/resources/written").toAbsolutePath();
  private static final Path ARROW = WRITTEN.resolve("arrow-groups.parquet");
  private static final Path DUCKDB = WRITTEN.resolve("duckdb-groups.parquet");
  private static final String ZONE = "input.time-zone=Europe/Berlin";
  private static final int FILTERS = Integer.getInteger("filters", 6);
  private static final List<Class<?>> TYPES =
      List.of(
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigDecimal.class,
          String.class,
          Boolean.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          Instant.class);
  private static final BinaryFormat PARQUET = BinaryFormat.named(BinaryFormat.PARQUET);
  private static final JobSpec JOB =
      JobBuilder.describe(new Days(), List.of("/in"), "/out", Map.of(), Optional.empty());

  @TempDir Path folder;

  /** A job that reads only this column, or none. */
  private static JobSpec job(String column, Term... terms) {
    Map<String, String> parameters = new HashMap<>(JOB.parameters());
    parameters.putAll(TableJobs.map(ZONE, where(terms)));
    parameters.put(TableParameters.COLUMNS + JOB.mapper(), column);
    return JOB.withParameters(parameters);
  }

  private static Split whole(Path file) throws IOException {
    return FileList.whole(file.toString(), Files.size(file));
  }

  private static Rows open(JobSpec job, Path local, Split split) throws IOException {
    RangeFile file = new RangeFile(local, split.fileLength());
    return new BinaryRows(job, PARQUET, file, split, file);
  }

  /** The numbers of the rows that are read. */
  private static BitSet read(Path file, Split split, Term... terms) throws IOException {
    BitSet read = new BitSet();
    try (Rows rows = open(job("", terms), file, split)) {
      while (rows.next()) {
        read.set(rows.key().intValue());
      }
    }
    return read;
  }

  private static long skipped(Path file, Term... terms) throws IOException {
    try (Rows rows = open(job("", terms), file, whole(file))) {
      return rows.skippedGroups();
    }
  }

  /** The rows that have each value; none if jobs refuse the column. */
  private static Map<Object, BitSet> values(Path file, String column) throws IOException {
    Map<Object, BitSet> values = new LinkedHashMap<>();
    try (Rows rows = open(job(column), file, whole(file))) {
      int index = ColumnNames.of(rows.columns()).indexOf(column);
      while (rows.next()) {
        values.computeIfAbsent(rows.value()[index], v -> new BitSet()).set(rows.key().intValue());
      }
      return values;
    } catch (FaultException refused) {
      return Map.of();
    }
  }

  private static Map<Object, BitSet> as(Class<?> type, Map<Object, BitSet> stored) {
    Conversion conversion =
        new Conversion(
            new Scalars(new Parameters(TableJobs.map(ZONE)), Rows.Syntax.BINARY),
            Conversion.Aim.RECORDS);
    Column component = RecordColumns.of("value", type);
    Map<Object, BitSet> values = new LinkedHashMap<>();
    stored.forEach(
        (value, rows) -> {
          try {
            values.computeIfAbsent(conversion.field(value, component), v -> new BitSet()).or(rows);
          } catch (BadValue misfit) {
            // Such a row matches nothing.
          }
        });
    return values;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "arrow-groups",
        "duckdb-groups",
        "index-groups",
        "spark-legacy-dates",
        "spark-legacy-micros",
        "spark-legacy-int96",
        "fastparquet",
        "polars"
      })
  void noMatchingRowIsLostWhateverTheComponentsType(String name) throws IOException {
    Path file = WRITTEN.resolve(name + ".parquet");
    Random random = new Random(Long.getLong("seed", 1));
    List<String> columns;
    try (Rows rows = open(job(""), file, whole(file))) {
      columns = ColumnNames.of(rows.columns());
    }
    int matches = 0;
    for (String column : columns) {
      Map<Object, BitSet> stored = values(file, column);
      for (Class<?> type : TYPES) {
        Map<Object, BitSet> values = as(type, stored);
        for (int i = 0; i < FILTERS && !values.isEmpty(); i++) {
          Term term = Filters.random(column, List.copyOf(values.keySet()), random);
          BitSet lost = new BitSet();
          values.keySet().stream().filter(term::holds).map(values::get).forEach(lost::or);
          matches += lost.cardinality();
          lost.andNot(read(file, whole(file), term));
          assertThat(lost.stream()).as("rows lost by %s", term).isEmpty();
        }
      }
    }
    assertThat(matches).isPositive();
  }

  @Test
  void oneValueLeavesOneGroup() throws IOException {
    for (Term term :
        List.of(
            is("smallNumber", 1),
            is("smallNumber", 1L),
            is("unsigned", 1L << 31),
            is("gaps", 6L),
            is("money", new BigDecimal("-0.750")),
            is("money", -0.75),
            is("day", LocalDate.of(2026, 12, 5)),
            is("local", LocalDateTime.of(2026, 10, 25, 1, 0)))) {
      assertThat(skipped(ARROW, term)).as("%s", term).isEqualTo(5);
      assertThat(skipped(DUCKDB, term)).as("%s", term).isEqualTo(3);
    }
    for (Term term :
        List.of(
            is("word", "\uffff"),
            is("wide", new BigDecimal("9223372036854775808")),
            is("clock", LocalTime.NOON),
            is("instant", Instant.parse("2026-10-25T01:00:00Z")))) {
      assertThat(skipped(ARROW, term)).as("%s", term).isEqualTo(5);
    }
    assertThat(skipped(ARROW, is("truth", false))).isEqualTo(3);
    assertThat(skipped(DUCKDB, is("text", "17" + "x".repeat(300)))).isEqualTo(3);
    assertThat(skipped(ARROW, is("smallNumber", 1), is("truth", false))).isEqualTo(5);
    assertThat(skipped(ARROW, is("smallNumber", 5), is("truth", false))).isEqualTo(6);
  }

  @Test
  void anyGroupOfFloatsMayHaveNaN() throws IOException {
    assertThat(skipped(ARROW, between("double", 2.5, null))).isZero();
    // The fourth group has only NaN, and so no bounds.
    assertThat(read(ARROW, whole(ARROW), is("double", 0.0)))
        .hasToString("{3, 4, 5, 6, 7, 8, 9, 10, 11}");
  }

  @Test
  void boundsInAnotherOrderSkipNothing() throws IOException {
    assertThat(skipped(ARROW, is("smallNumber", "1"))).isZero();
    assertThat(skipped(ARROW, is("word", 9))).isZero();
    assertThat(skipped(ARROW, is("span", "PT5S"))).isZero();
    assertThat(skipped(ARROW, is("instant", LocalDateTime.of(2026, 10, 25, 2, 20)))).isZero();
    assertThat(skipped(ARROW, is("nowhere", 1))).isZero();
    Path julian = WRITTEN.resolve("spark-legacy-dates.parquet");
    assertThat(skipped(julian, is("day", LocalDate.MIN))).isZero();
    assertThat(skipped(julian, is("day", LocalDate.MAX))).isOne();
  }

  /** pyarrow's file with another footer. */
  private Path edited(Consumer<FileMetaData> edit) throws IOException {
    byte[] bytes = Files.readAllBytes(ARROW);
    int end = bytes.length - 2 * Integer.BYTES;
    int start = end - ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(end);
    FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(bytes, start, end));
    edit.accept(footer);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(bytes, 0, start);
    Util.writeFileMetaData(footer, out);
    out.writeBytes(number(out.size() - start));
    out.writeBytes("PAR1".getBytes(UTF_8));
    return Files.write(folder.resolve("edited"), out.toByteArray());
  }

  private static byte[] number(int value) {
    return ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(value).array();
  }

  private static Statistics statistics(FileMetaData footer, int group, String column) {
    return footer.row_groups.get(group).columns.stream()
        .filter(chunk -> chunk.meta_data.path_in_schema.get(0).equals(column))
        .findFirst()
        .orElseThrow()
        .meta_data
        .statistics;
  }

  @Test
  void ofOldWritersOnlyWholeNumbersAreTrusted() throws IOException {
    Path old =
        edited(
            footer -> {
              footer.setCreated_by("parquet-mr version 1.6.0").unsetColumn_orders();
              for (int group = 0; group < footer.row_groups.size(); group++) {
                Statistics small = statistics(footer, group, "Small Number");
                small.unsetMin_value();
                small.unsetMax_value();
              }
              statistics(footer, 2, "unsigned")
                  .setMin_value(number(Integer.MIN_VALUE))
                  .setMax_value(number(Integer.MAX_VALUE));
            });
    assertThat(skipped(old, is("smallNumber", 1))).isEqualTo(5);
    assertThat(read(old, whole(old), is("unsigned", (1L << 31) + 1))).hasToString("{6, 7, 8}");
    assertThat(skipped(old, is("word", "a"))).isZero();
    assertThat(skipped(old, is("double", 1.0))).isZero();
    assertThat(skipped(old, is("money", BigDecimal.ZERO))).isZero();

    Path ofCpp = edited(footer -> footer.setCreated_by("parquet-cpp version 1.5.1-SNAPSHOT"));
    assertThat(skipped(ofCpp, is("word", "a"))).isEqualTo(5);
    assertThat(skipped(ofCpp, is("money", BigDecimal.ZERO))).isZero();
    assertThat(skipped(edited(footer -> footer.setCreated_by("fastparquet")), is("long", 0L)))
        .isZero();
  }

  @Test
  void aBoundThatIsCutWithinACharacterIsNone() throws IOException {
    Path cut =
        edited(footer -> statistics(footer, 5, "word").setMin_value(new byte[] {(byte) 0xf0}));
    assertThat(read(cut, whole(cut), is("word", "\ud83d\ude00"))).hasToString("{15, 16, 17}");
    assertThat(skipped(cut, is("word", "a"))).isEqualTo(4);
  }

  @Test
  void splitsCountEachGroupOnceAndFetchOnlyWhatIsLeft() throws IOException {
    Term third = is("day", LocalDate.of(2026, 12, 8));
    JobSpec job = job("day", third);
    long length = Files.size(ARROW);
    Path fetched = folder.resolve("fetched");
    for (long size : List.of(length, 1_000L, 3_333L)) {
      long skipped = 0;
      List<Long> keys = new ArrayList<>();
      for (long start = 0; start < length; start += size) {
        Split split = new Split(ARROW.toString(), start, Math.min(length, start + size), length);
        LocalFiles.copy(job, split, LocalFiles.head(split), fetched);
        try (Rows rows = open(job, fetched, split)) {
          skipped += rows.skippedGroups();
          while (rows.next()) {
            keys.add(rows.key());
          }
        }
      }
      assertThat(skipped).isEqualTo(5);
      assertThat(keys).containsExactly(6L, 7L, 8L);
    }
    RangeFile file = new RangeFile(ARROW, length);
    try (file) {
      assertThat(PARQUET.needs(file, whole(ARROW), "day"::equals, InputFilter.of(job)).ranges())
          .as("the footer and one chunk")
          .hasSize(2);
    }
  }

  @Test
  void samplesAreSpreadOverTheGroupsThatAreLeft() throws IOException {
    Term lastTwo = between("smallNumber", 5, null);
    long length = Files.size(ARROW);
    assertThat(read(ARROW, new Split("a", 0, 0, length), lastTwo)).hasToString("{12, 13, 14}");
    assertThat(read(ARROW, new Split("a", length - 1, length - 1, length), lastTwo))
        .hasToString("{15, 16, 17}");
  }
}
