package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.MemoryConversion.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values survive the way in and out. {@code -Dtables.seeds=10000} tries more tables. */
class RoundTripTest {
  private static final int SEEDS = Integer.getInteger("tables.seeds", 100);
  private static final Map<String, String> PARQUET = Map.of("output.kind", "parquet");
  private static final Map<String, String> CSV = Map.of("output.kind", "csv");

  private static final List<String> PIECES =
      List.of(
          "",
          " ",
          "a",
          "é😀",
          ",",
          ";",
          "\t",
          "|",
          "\"",
          "\"\"",
          "\n",
          "\r\n",
          "\\",
          "#",
          "NA",
          "null",
          "007",
          "1.10",
          "1,5",
          "true",
          "2026-1-2",
          "{\"a\":1}",
          "[",
          "sep=;",
          "\u00a0");

  /** Each list has spellings that are easily taken for each other. */
  private static final List<List<String>> SPELLINGS =
      Stream.of(
              "1.1 1.10 1.100 1.9 1.25 1.250 7 7.0 7.00 7. 12.50 300",
              "5 +5 05 5.0 0 -0 0.0 -0.0 -0.00 -5 \u22125",
              "0.5 .5 0.50 5.0e-1 5e-1 5.0E-1 5.00e-1 1000 1e3 1.0e3 1.0e+3",
              "89490200001234567890 89490200001234567891 9223372036854775807 9223372036854775808 1",
              "0.1 0.10000000000000001 1.000000000000000056e-01 1.5e30 1.5e-30 9007199254740993",
              "NaN nan inf Infinity -inf 1.5 2 NA",
              "true TRUE True false FALSE 1",
              "2026-01-02 2026-1-2 2026/01/02 2026-12-31 2026-01-02T00:00 2026-01-02T00:00:00",
              "10:30 10:30:00 10:30:00.0 10:30:00.5 10:30:00.500 10:30:01",
              "\"\" 1 2 a")
          .map(texts -> List.of(texts.split(" ")))
          .toList();

  private final MemoryConversion memory;

  RoundTripTest(@TempDir Path folder) {
    memory = new MemoryConversion(folder);
  }

  @Test
  void aTableComesBackFromCsvAndJson() throws IOException {
    int seeds = Integer.getInteger("tables.seeds", 40);
    for (int seed = 0; seed < seeds; seed++) {
      Random random = random(seed);
      List<Column> columns = fields(random, 2);
      List<Object[]> rows =
          Stream.generate(() -> columns.stream().map(one -> value(one, random)).toArray())
              .limit(1 + random.nextInt(6))
              .toList();
      File table = memory.write(columns, rows, PARQUET);
      String mark = pick(random, List.of("point", "comma"));
      String separator = pick(random, List.of(",", ";", "tab", "|"));
      Map<String, String> chosen =
          Map.of("output.kind", "csv", "output.decimal", mark, "output.separator", separator);
      for (Map<String, String> form : List.of(CSV, chosen, Map.of("output.kind", "json-lines"))) {
        File text = memory.convert(table, form, Optional.empty());
        String where = "seed %s: %s".formatted(seed, new String(text.bytes(), UTF_8));
        try {
          assertThat(rows(memory.convert(text, PARQUET, Optional.of(columns))))
              .as(where)
              .isEqualTo(rows.stream().map(row -> json(columns, row)).toList());
        } catch (RuntimeException e) {
          throw new AssertionError(where, e);
        }
      }
    }
  }

  @Test
  void anInferredTypeMergesNoTextsAndChangesNoDigit() throws IOException {
    int taken = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = random(seed);
      List<String> some = pick(random, SPELLINGS);
      List<String> texts =
          Stream.generate(() -> random.nextInt(9) == 0 ? "" : spelling(some, random))
              .limit(1 + random.nextInt(4))
              .toList();
      File input = new File("/in", ("v\n" + String.join("\n", texts) + "\n").getBytes(UTF_8));
      File table;
      try {
        table =
            memory.convert(
                input, Map.of("output.kind", "parquet", "csv.header", "true"), Optional.empty());
      } catch (InvalidJobException | FaultException refused) {
        assertThat(refused).as("seed %s", seed).hasMessageContaining("--type");
        continue;
      }
      taken++;
      String csv = new String(memory.convert(table, CSV, Optional.empty()).bytes(), UTF_8);
      List<String> back = csv.lines().skip(1).toList();
      String where = "seed %s: %s became %s".formatted(seed, texts, back);
      assertThat(Set.copyOf(back)).as(where).hasSameSizeAs(Set.copyOf(texts));
      List<Kind> kinds = new ArrayList<>();
      MemoryConversion.read(table, Map.of(), (at, row) -> kinds.add(row.columns().get(0).kind()));
      for (int i = 0; i < texts.size(); i++) {
        String text = texts.get(i);
        if (kinds.get(0) == Kind.STRING
            || (kinds.get(0) != Kind.DOUBLE && text.matches("(-?[1-9]\\d*|0)(\\.\\d+)?"))) {
          assertThat(back.get(i)).as(where).isEqualTo(text);
        } else if (text.matches("-?\\.?\\d[\\d.]*([eE][-+]?\\d+)?")) {
          assertThat(new BigDecimal(back.get(i))).as(where).isEqualByComparingTo(text);
        }
      }
    }
    assertThat(taken).as("tables that need no --type").isGreaterThan(SEEDS / 2);
  }

  /** The first numbers of neighbouring seeds are alike. */
  private static Random random(int seed) {
    return new Random(new Random(seed).nextLong());
  }

  private static String spelling(List<String> some, Random random) {
    return random.nextInt(5) > 0
        ? pick(random, some)
        : new BigDecimal(new BigInteger(1 << random.nextInt(8), random), random.nextInt(4))
            .toPlainString();
  }

  private static List<String> rows(File file) throws IOException {
    List<String> rows = new ArrayList<>();
    MemoryConversion.read(file, Map.of(), (at, row) -> rows.add(json(row.columns(), row.values())));
    return rows;
  }

  private static String json(List<Column> columns, Object[] row) {
    return ColumnLists.text(columns).replaceAll("\"(element|key|value)\"", "\"\"")
        + Stream.of(row).map(PlainText::json).toList();
  }

  private static List<Column> fields(Random random, int depth) {
    return IntStream.range(0, 1 + random.nextInt(4))
        .mapToObj(i -> column("c" + i, random, depth))
        .toList();
  }

  private static Column column(String name, Random random, int depth) {
    Kind kind =
        pick(random, List.copyOf(EnumSet.range(Kind.INT, depth > 0 ? Kind.RECORD : Kind.INSTANT)));
    return switch (kind) {
      case LIST -> Column.of(name, kind, List.of(column("element", random, depth - 1)));
      case MAP ->
          Column.of(
              name,
              kind,
              List.of(
                  Column.of("key", pick(random, List.of(Kind.STRING, Kind.LONG, Kind.DATE))),
                  column("value", random, depth - 1)));
      case RECORD -> Column.of(name, kind, fields(random, depth - 1));
      case DECIMAL ->
          random.nextBoolean()
              ? Column.decimal(name, 38, 18)
              : Column.decimal(name, 20 + random.nextInt(18), random.nextInt(20));
      default -> Column.of(name, random.nextInt(4) == 0 ? Kind.STRING : kind);
    };
  }

  private static Object value(Column column, Random random) {
    return random.nextInt(5) == 0 ? null : present(column, random);
  }

  private static Object present(Column column, Random random) {
    long number = random.nextLong() >> random.nextInt(Long.SIZE);
    LocalDate date = LocalDate.ofEpochDay(number % 900_000);
    LocalTime time =
        LocalTime.ofNanoOfDay(random.nextInt(3) * Math.floorMod(number, 43_200_000_000L) * 1_000);
    int size = random.nextInt(3);
    return switch (column.kind()) {
      case INT -> (int) number;
      case LONG -> number;
      case DECIMAL -> decimal(number, column, random);
      case FLOAT -> size == 0 ? Float.intBitsToFloat(random.nextInt()) : number / 1_000f;
      case DOUBLE ->
          size == 0 ? Double.longBitsToDouble(random.nextLong()) : special(number, random);
      case BOOLEAN -> random.nextBoolean();
      case STRING ->
          String.join("", Stream.generate(() -> pick(random, PIECES)).limit(size).toList());
      case BYTES -> size == 0 ? new byte[0] : BigInteger.valueOf(number).toByteArray();
      case DATE -> date;
      case TIME -> time;
      case DATE_TIME -> date.atTime(time);
      case INSTANT -> date.atTime(time).toInstant(ZoneOffset.UTC);
      case LIST -> Stream.generate(() -> value(column.child(0), random)).limit(size).toList();
      default -> entries(column, size, random);
    };
  }

  private static double special(long number, Random random) {
    return pick(
        random, List.of(number / 1e3, (double) number, Double.NaN, Double.NEGATIVE_INFINITY));
  }

  /** A column without a scale of its own has its values in their shortest form. */
  private static BigDecimal decimal(long number, Column column, Random random) {
    if (!column.isUsualDecimal()) {
      return BigDecimal.valueOf(number, column.scale());
    }
    BigDecimal shortest = BigDecimal.valueOf(number, random.nextInt(19)).stripTrailingZeros();
    return shortest.setScale(Math.max(0, shortest.scale()));
  }

  private static Map<Object, Object> entries(Column column, int size, Random random) {
    Map<Object, Object> map = new LinkedHashMap<>();
    if (column.kind() == Kind.RECORD) {
      column.children().forEach(field -> map.put(field.name(), value(field, random)));
    }
    for (int i = 0; column.kind() == Kind.MAP && i < size; i++) {
      map.put(present(column.child(0), random), value(column.child(1), random));
    }
    return map;
  }

  private static <T> T pick(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
