package dev.troupe.mapreduce.formats.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import org.apache.parquet.format.CompressionCodec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded tables keep their bytes, on which a job relies whose attempts run on several releases. */
class ReleasedBytesTest {
  private static final List<Column> TYPES =
      List.of(
          Column.of("", Kind.INT),
          Column.of("", Kind.LONG),
          Column.of("", Kind.FLOAT),
          Column.of("", Kind.DOUBLE),
          Column.of("", Kind.BOOLEAN),
          Column.of("", Kind.STRING),
          Column.of("", Kind.BYTES),
          Column.of("", Kind.DATE),
          Column.of("", Kind.INSTANT),
          Column.decimal("", 15, 2),
          Column.decimal("", 38, 18),
          Column.of("", Kind.LIST, List.of(Column.of("element", Kind.STRING))),
          Column.of(
              "", Kind.RECORD, List.of(Column.of("a", Kind.LONG), Column.of("b", Kind.DATE))));

  /** How a column's values vary; it changes within a chunk. */
  private record Spread(int range, int missingPercent, int repeats, int longestText) {
    static Spread of(Random random) {
      return new Spread(
          1 << random.nextInt(20),
          List.of(0, 0, 1, 50, 100).get(random.nextInt(5)),
          1 + random.nextInt(2) * random.nextInt(20),
          random.nextInt(8) == 0 ? 300 : 8);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, 13, 60000, 1513668114",
    "1, 13, 60000, 3749885377",
    "2, 200, 3000, 2662721890",
    "3, 13, 1, 197749407",
    "4, 13, 50, 2554549925",
    "5, 1, 400000, 1548049637",
    "7, 1, 1100000, 667016915"
  })
  void theChecksumStays(int seed, int columns, int rows, long checksum) throws IOException {
    assertThat(checksum(seed, columns, rows)).isEqualTo(checksum);
  }

  static long checksum(int seed, int width, int rows) throws IOException {
    Random random = new Random(seed);
    List<Column> columns = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      columns.add(TYPES.get((seed + i) % TYPES.size()).with("c" + i, random.nextBoolean()));
    }
    var out = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32());
    CompressionCodec codec =
        seed % 2 == 0 ? CompressionCodec.SNAPPY : CompressionCodec.UNCOMPRESSED;
    try (ParquetWriter writer =
        new ParquetWriter(columns, codec, false, false, ColumnMapping.NONE, out)) {
      Spread[] spreads = new Spread[width];
      Object[] row = new Object[width];
      for (int number = 0; number < rows; number++) {
        for (int i = 0; i < width; i++) {
          if (number == 0 || random.nextInt(rows) < 2) {
            spreads[i] = Spread.of(random);
          }
          if (number % spreads[i].repeats == 0) {
            row[i] = value(columns.get(i), spreads[i], random);
          }
        }
        writer.write(row);
      }
    }
    return out.getChecksum().getValue();
  }

  private static Object value(Column column, Spread spread, Random random) {
    if (column.optional() && random.nextInt(100) < spread.missingPercent) {
      return null;
    }
    int number = random.nextInt(spread.range) - spread.range / 3;
    return switch (column.kind()) {
      case INT -> number;
      case LONG -> number * 1_000_000_007L;
      case FLOAT -> number == 1 ? Float.NaN : number / -3f;
      case DOUBLE -> number == 1 ? Double.longBitsToDouble(-1) : number / -3.0;
      case BOOLEAN -> number > 0;
      case STRING ->
          number == 2 ? "" : "zé😀".repeat(number & 1) + "x".repeat(spread.longestText) + number;
      case BYTES -> BigDecimal.valueOf(number).unscaledValue().toByteArray();
      case DATE -> LocalDate.ofEpochDay(number);
      case INSTANT -> Instant.ofEpochMilli(number);
      case DECIMAL -> BigDecimal.valueOf(number, number & 2);
      case LIST -> {
        List<Object> elements = new ArrayList<>();
        while (elements.size() < (number & 3)) {
          elements.add(value(column.child(0), spread, random));
        }
        yield elements;
      }
      default -> {
        Map<String, Object> fields = new HashMap<>();
        column.children().forEach(field -> fields.put(field.name(), value(field, spread, random)));
        yield fields;
      }
    };
  }
}
