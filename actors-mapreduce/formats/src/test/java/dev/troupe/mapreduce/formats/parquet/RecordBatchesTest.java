package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.filter.RowFilter.Range;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import dev.troupe.mapreduce.task.generated.RecordCode;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.rows.RowReader;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Records that generated code makes of batches equal those that the general path makes. */
class RecordBatchesTest {
  private static final String PATH = "/t/year=2026/f";
  private static final int ROWS = 3 * RecordCode.Lazy.GENERAL_USES;

  private enum Size {
    S,
    M
  }

  private record Wide(
      long id,
      int small,
      long widened,
      Optional<Long> count,
      double ratio,
      double counted,
      float share,
      boolean open,
      String name,
      Optional<String> note,
      BigDecimal total,
      Optional<LocalDate> day,
      Size size,
      int year,
      Optional<String> absent) {}

  private static final List<Column> WIDE =
      List.of(
          Column.of("id", Kind.LONG).with("id", false),
          Column.of("small", Kind.INT),
          Column.of("widened", Kind.INT),
          Column.of("count", Kind.LONG),
          Column.of("ratio", Kind.DOUBLE),
          Column.of("counted", Kind.INT),
          Column.of("share", Kind.FLOAT),
          Column.of("open", Kind.BOOLEAN),
          Column.of("name", Kind.STRING).with("name", false),
          Column.of("note", Kind.STRING),
          Column.decimal("total", 15, 2),
          Column.of("day", Kind.DATE),
          Column.of("size", Kind.STRING));

  private record Checked(long id, Optional<String> name) {
    Checked {
      if (id < 0) {
        throw new IllegalArgumentException("no id is negative");
      }
    }
  }

  private static final List<Column> CHECKED =
      List.of(Column.of("id", Kind.LONG), Column.of("name", Kind.STRING));

  static IntStream seeds() {
    return IntStream.range(0, 16);
  }

  /** The values get more varied after a while, so that dictionaries overflow within a chunk. */
  private static List<Wide> wideRows(SplittableRandom random) {
    List<Wide> rows = new ArrayList<>();
    int variedFrom = random.nextInt(ROWS);
    for (int i = 0; i < ROWS; i++) {
      int range = i < variedFrom ? 9 : 1 << 16;
      boolean gap = i / 700 % 3 == 1;
      rows.add(
          new Wide(
              random.nextLong(-range, range) << 40,
              random.nextInt(-range, range),
              random.nextInt(-range, range),
              Optional.of(random.nextLong(range)).filter(one -> !gap),
              i % 50 == 0 ? Double.NaN : random.nextInt(range) / -7.0,
              random.nextInt(range),
              random.nextInt(range) / 3f,
              random.nextBoolean(),
              "é" + random.nextInt(range),
              Optional.of("n".repeat(random.nextInt(4))).filter(one -> random.nextInt(5) > 0),
              BigDecimal.valueOf(random.nextInt(-range, range), 2),
              Optional.of(LocalDate.ofEpochDay(random.nextInt(-range, range)))
                  .filter(one -> random.nextInt(90) > 0),
              random.nextBoolean() ? Size.S : Size.M,
              2026,
              Optional.empty()));
    }
    return rows;
  }

  private static Object[] stored(Wide row) {
    return new Object[] {
      row.id,
      row.small,
      (int) row.widened,
      row.count.orElse(null),
      row.ratio,
      (int) row.counted,
      row.share,
      row.open,
      row.name.getBytes(UTF_8),
      row.note.map(note -> note.getBytes(UTF_8)).orElse(null),
      row.total.unscaledValue().longValue(),
      row.day.map(day -> (int) day.toEpochDay()).orElse(null),
      row.size.name().getBytes(UTF_8)
    };
  }

  private static byte[] wideFile(List<Wide> rows, int seed) throws IOException {
    return LibraryFile.of(
        WIDE,
        rows.stream().map(RecordBatchesTest::stored).toList(),
        2_500 + 100 * seed,
        ParquetProperties.builder()
            .withWriterVersion(
                seed % 2 == 0 ? WriterVersion.PARQUET_1_0 : WriterVersion.PARQUET_2_0)
            .withDictionaryEncoding(seed / 2 % 4 > 0)
            .withExtendedByteStreamSplitEncoding(seed / 8 == 1)
            .withPageSize(1_000 + 500 * seed)
            .withDictionaryPageSize(500 + 500 * seed)
            .build());
  }

  private static byte[] checkedFile(IntFunction<Object[]> row) throws IOException {
    return LibraryFile.of(
        CHECKED,
        IntStream.range(0, ROWS).mapToObj(row).toList(),
        ROWS,
        ParquetProperties.builder().build());
  }

  /** By the rows' numbers. */
  private static Map<Long, Object> read(byte[] bytes, Class<?> type, BadInput bad, Term... terms)
      throws IOException {
    RandomInput file =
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
    Rows rows =
        new ParquetRows(
            file,
            FileList.whole(PATH, bytes.length),
            name -> true,
            InputFilter.NONE,
            ColumnMapping.NONE);
    Parameters parameters =
        new Parameters(Map.of(RowFilter.PARAMETER, new RowFilter(List.of(terms)).toParameter()));
    Map<Long, Object> records = new TreeMap<>();
    try (RowReader reader = RowReader.of(type, rows, PATH, parameters, bad)) {
      while (reader.next()) {
        records.put(reader.key(), reader.value());
      }
      assertThat(reader.bytesRead()).isEqualTo(bytes.length);
    }
    return records;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allEncodingsGiveTheRecordsThatWereWritten(int seed) throws IOException {
    List<Wide> rows = wideRows(new SplittableRandom(seed));
    BadInput bad = new BadInput(PATH, false);

    assertThat(List.copyOf(read(wideFile(rows, seed), Wide.class, bad).values())).isEqualTo(rows);
    assertThat(bad.counters()).isEqualTo(Map.of("rows without the column absent", (long) ROWS));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFilterDropsOnlyRowsThatFailItAndCountsThem(int seed) throws IOException {
    List<Wide> rows = wideRows(new SplittableRandom(seed));
    Term day = new Term("day", List.of(new Range(LocalDate.ofEpochDay(-2), false, null, false)));
    Term note = new Term("note", List.of(new Range("", true, "nn", true)));
    BadInput bad = new BadInput(PATH, false);

    Map<Long, Object> kept = read(wideFile(rows, seed), Wide.class, bad, day, note);

    for (int i = 0; i < ROWS; i++) {
      Wide row = rows.get(i);
      if (kept.containsKey((long) i)
          || (day.holds(row.day.orElse(null)) && note.holds(row.note.orElse(null)))) {
        assertThat(kept.get((long) i)).isEqualTo(row);
      }
    }
    long dropped = bad.counters().getOrDefault(Counters.MAP_INPUT_RECORDS, 0L);
    assertThat(dropped + kept.size()).isEqualTo(ROWS);
    assertThat(dropped > 0).as("only dictionaries are filtered").isEqualTo(seed / 2 % 4 > 0);
  }

  @Test
  void aValueThatDoesNotFitIsNamedOrSkippedAlone() throws IOException {
    int odd = ROWS - 100;
    byte[] name = {'a'};
    Map<String, Object[]> problems =
        Map.of(
            "column id: the value is missing",
            new Object[] {null, name},
            "column name: the value is not in UTF-8",
            new Object[] {1L, new byte[] {-1}},
            "the constructor of " + Checked.class,
            new Object[] {-1L, name});
    Term any = new Term("id", List.of(new Range(-5L, true, null, false)));
    for (var problem : problems.entrySet()) {
      byte[] file = checkedFile(i -> i == odd ? problem.getValue() : new Object[] {i % 7L, name});
      assertThatThrownBy(() -> read(file, Checked.class, new BadInput(PATH, false), any))
          .hasMessageContaining(PATH + ", row " + (odd + 1) + ": " + problem.getKey());

      BadInput bad = new BadInput(PATH, true);
      assertThat(read(file, Checked.class, bad))
          .hasSize(ROWS - 1)
          .doesNotContainKey((long) odd)
          .containsEntry(odd + 1L, new Checked((odd + 1) % 7, Optional.of("a")));
      assertThat(bad.skipped()).isOne();
    }
  }

  /** A fast path that always failed would still give the right records. */
  @Test
  void aClassInHeavyUseIsMadeByGeneratedCode() throws IOException {
    List<String> makers = new ArrayList<>();
    @SuppressWarnings("UnusedMethod") // The reader calls the constructor.
    record Traced(long id, Optional<String> name) {
      Traced {
        name =
            StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getMethodName).toList())
                .stream()
                .filter(List.of("makeRecords", "takeRow")::contains)
                .findFirst();
      }
    }
    read(checkedFile(i -> new Object[] {1L, null}), Traced.class, new BadInput(PATH, false))
        .forEach((number, row) -> makers.add(((Traced) row).name.orElseThrow()));

    assertThat(makers.subList(0, RecordCode.Lazy.GENERAL_USES)).containsOnly("takeRow");
    assertThat(makers.subList(ROWS / 2, ROWS)).containsOnly("makeRecords");
  }
}
