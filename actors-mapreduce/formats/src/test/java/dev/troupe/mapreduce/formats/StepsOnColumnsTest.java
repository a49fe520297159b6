package dev.troupe.mapreduce.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.Condition;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Query;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.task.LocalRunner;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds declared steps, which run on columns, equal to the same steps behind a function, which get
 * records. {@code -Dcolumns.seeds=N} chooses more seeds.
 */
class StepsOnColumnsTest {
  record Row(
      long id,
      int shop,
      String name,
      double x,
      @Decimal(precision = 12, scale = 2) BigDecimal price,
      Optional<Long> n,
      Optional<Double> y,
      Optional<String> tag,
      LocalDate day) {}

  record ByShop(int key, long rows, long ids, BigDecimal price, double x, double least, int most) {}

  record ByN(Optional<Long> key, Optional<Double> y, Optional<String> tag, long tags, long ys) {}

  record ByTag(Optional<String> key, Optional<Long> n, LocalDate day, BigDecimal price) {}

  record Whole(long names, double price, Optional<Long> id) {}

  record Strict(int shop, long n) {}

  private static final class Declared extends Query {
    @Override
    public Output define(Inputs in) {
      Table<Row> read = in.read(Row.class);
      Table<Row> rows = in.parameters().get("records", 0) == 1 ? read.map(row -> row) : read;
      return outputs(
          Map.of(
              "shops",
              rows.where(Row::x, atLeast(0.0))
                  .where(Row::id, below(2_500L))
                  .groupBy(Row::shop)
                  .aggregate(
                      ByShop.class,
                      count(),
                      sum(Row::id),
                      sum(Row::price),
                      mean(Row::x),
                      min(Row::x),
                      max(Row::shop))
                  .write(JSON_LINES),
              "ns",
              rows.where(Row::price, above(new BigDecimal("-3.5")))
                  .groupBy(Row::n)
                  .aggregate(
                      ByN.class,
                      ofPresent(Row::y, sum(y -> y)),
                      ofPresent(Row::tag, max(tag -> tag)),
                      countDistinct(Row::tag),
                      countDistinct(Row::y))
                  .write(JSON_LINES),
              "tags",
              rows.where(Row::shop, oneOf(1, 2, -3))
                  .groupBy(Row::tag)
                  .aggregate(
                      ByTag.class, ofPresent(Row::n, sum(n -> n)), min(Row::day), max(Row::price))
                  .write(JSON_LINES),
              "whole",
              rows.where(Row::n, present(between(-2L, 70L)))
                  .aggregate(
                      Whole.class, countDistinct(Row::name), mean(Row::price), ifAny(min(Row::id)))
                  .write(JSON_LINES),
              "tops",
              rows.groupBy(Row::n)
                  .top(2, descending(Row::x).thenAscending(Row::shop))
                  .write(JSON_LINES),
              "names",
              rows.groupBy(Row::name).top(1, ascending(Row::shop)).write(JSON_LINES),
              "different",
              rows.distinct().write(JSON_LINES),
              "firsts",
              rows.top(40, ascending(Row::y)).write(JSON_LINES),
              "rows",
              rows.where(Row::y, present(atMost(-0.0)))
                  .where(Row::name, above("n2"))
                  .write(JSON_LINES)));
    }
  }

  private static final class Tops extends Query {
    @Override
    public Output define(Inputs in) {
      Table<Row> read = in.read(Row.class);
      Table<Row> rows = in.parameters().get("records", 0) == 1 ? read.map(row -> row) : read;
      return outputs(
          Map.of(
              "shop",
                  rows.top(150, descending(Row::shop).thenDescending(Row::id)).write(JSON_LINES),
              "name", rows.top(30, descending(Row::name).thenDescending(Row::id)).write(JSON_LINES),
              "x", rows.top(30, descending(Row::x)).write(JSON_LINES),
              "price", rows.top(9, ascending(Row::price).thenDescending(Row::id)).write(JSON_LINES),
              "y", rows.top(2_400, descending(Row::y).thenDescending(Row::id)).write(JSON_LINES),
              "tag", rows.top(300, ascending(Row::tag).thenDescending(Row::id)).write(JSON_LINES),
              "day", rows.top(1, descending(Row::day).thenDescending(Row::id)).write(JSON_LINES)));
    }
  }

  @TempDir Path folder;

  @Test
  void columnsGiveTheBytesThatRecordsGive() throws Exception {
    for (long seed = 1; seed <= Long.getLong("columns.seeds", 2); seed++) {
      List<String> input = List.of(table(seed));

      Map<String, Long> ofColumns =
          LocalRunner.run(new Declared(), input, folder + "/c" + seed, Map.of());
      Map<String, Long> ofRecords =
          LocalRunner.run(new Declared(), input, folder + "/r" + seed, Map.of("records", "1"));

      assertThat(texts("c" + seed))
          .as("seed %s", seed)
          .isEqualTo(texts("r" + seed))
          .hasSizeGreaterThan(4);
      assertThat(ofColumns.get("stage 1 rows in")).isEqualTo(ofRecords.get("stage 1 rows in"));
    }
  }

  @Test
  void aTopOfColumnsHasTheRowsAndTiesOfOneOfRecords() throws Exception {
    for (long seed = 1; seed <= Long.getLong("columns.seeds", 2); seed++) {
      List<String> input = List.of(table(seed));
      LocalRunner.run(new Tops(), input, folder + "/c" + seed, Map.of());
      LocalRunner.run(new Tops(), input, folder + "/r" + seed, Map.of("records", "1"));

      assertThat(texts("c" + seed)).as("seed %s", seed).isEqualTo(texts("r" + seed)).hasSize(7);
    }
  }

  @Test
  void aMissingValueIsReportedWithItsRow() throws Exception {
    List<String> input = List.of(table(1));
    Pipeline strict =
        in ->
            in.read(Strict.class)
                .where(Strict::shop, Condition.above(-100))
                .aggregate(Aggregate.count())
                .write(OutputKind.CSV);

    assertThatThrownBy(() -> LocalRunner.run(strict, input, folder + "/out", Map.of()))
        .hasMessageContaining("row 1001")
        .hasMessageContaining("the value is missing");
  }

  private String table(long seed) throws Exception {
    Path line = Files.writeString(folder.resolve("seed"), seed + "\n");
    Pipeline drawn =
        in ->
            in.lines()
                .flatMap(Row.class, text -> rows(Long.parseLong(text)))
                .write(OutputKind.PARQUET);
    String table = folder + "/table" + seed;
    LocalRunner.run(drawn, List.of(line.toString()), table, Map.of());
    return table;
  }

  private static List<Row> rows(long seed) {
    Random random = new Random(seed);
    int different = seed % 2 == 0 ? 9 : 90_000;
    List<Double> odd = List.of(0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, 1e300);
    List<Row> rows = new ArrayList<>();
    for (int id = 0; id < 4_500; id++) {
      double x =
          random.nextInt(200) == 0
              ? odd.get(random.nextInt(5))
              : random.nextInt(-9, different) / 10.0;
      boolean lacksN = id == 1_000 || (id > 1_000 && random.nextInt(5) == 0);
      rows.add(
          new Row(
              id,
              random.nextInt(-9, 40),
              "n" + random.nextInt(different),
              x,
              BigDecimal.valueOf(random.nextInt(-900, different), 2),
              lacksN ? Optional.empty() : Optional.of(random.nextLong(-9, different)),
              random.nextBoolean() ? Optional.of(-x) : Optional.empty(),
              random.nextBoolean()
                  ? Optional.of("t" + random.nextInt(different))
                  : Optional.empty(),
              LocalDate.ofEpochDay(random.nextInt(different))));
    }
    return rows;
  }

  private Map<Path, String> texts(String output) throws IOException {
    Path root = folder.resolve(output);
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        texts.put(root.relativize(file), Files.readString(file));
      }
    }
    return texts;
  }
}
