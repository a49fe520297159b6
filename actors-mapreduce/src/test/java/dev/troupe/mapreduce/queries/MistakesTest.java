package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.min;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Condition.is;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that each mistake in a pipeline names its cause and the user's line. */
class MistakesTest {
  private static final AtomicInteger ROWS_SEEN = new AtomicInteger();

  record Sale(String shop, Optional<String> note, int units) {}

  record Total(String shop, double units) {}

  record Price(String shop, long cents) {}

  record Trip(String from, String to) {
    Trip {
      from = from.strip();
    }
  }

  record Back(String to, String from, long trips) {}

  record Euros(double price) {
    Euros {
      price /= 100;
    }
  }

  @TempDir Path folder;

  private static void assertNames(Throwable thrown, String code) {
    assertThat(SourceLines.named(thrown.getMessage())).contains(code);
  }

  private static void assertRefused(Pipeline pipeline, String code, String cause, Sale... rows) {
    assertThatThrownBy(() -> InMemory.run(pipeline, List.of(rows)))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining(cause)
        .satisfies(thrown -> assertNames(thrown, code));
  }

  private void runOn(String csv, Pipeline pipeline, Map<String, String> parameters)
      throws Exception {
    Files.writeString(folder.resolve("in.csv"), csv);
    LocalRunner.run(pipeline, List.of(folder + "/in.csv"), folder + "/out", parameters);
  }

  @Test
  void aCapturedValueThatCannotBeSerialized() {
    Path path = Path.of("a");
    assertRefused(
        in -> in.read(Sale.class).filter(sale -> path.endsWith(sale.shop)).write(CSV),
        "path.endsWith",
        "Path, which cannot be serialized");
  }

  @Test
  void typesThatDoNotFit() {
    assertRefused(
        in -> in.read(Sale.class).map(sale -> sale.note).distinct().write(CSV),
        ".distinct()",
        "erased the type of the rows, which is some Optional");
    assertRefused(
        in -> in.read(Sale.class).groupBy(Sale::shop).aggregate(Total.class, count()).write(CSV),
        "Total.class",
        "[String, Double], but the key and the aggregates are [String, Long]");
    assertRefused(
        in -> in.lines().join(in.lines(), s -> s, String::length, (a, b) -> a).write(CSV),
        "String::length",
        "[String] and [Long]");
    assertRefused(
        in -> in.lines().fullJoin(in.lines().broadcast(), s -> s, s -> s, (a, b) -> 1).write(CSV),
        "fullJoin",
        "cannot broadcast");
  }

  @Test
  void aConditionOfAnotherType() {
    assertRefused(
        in -> in.read(Sale.class).where(Sale::units, is("3")).write(CSV),
        "is(\"3\")",
        "has the String 3, but the column is of the type Integer");
    assertRefused(
        in -> in.read(Sale.class).where(s -> (float) s.units, is(0.1)).write(CSV),
        "is(0.1)",
        "has the Double 0.1");
  }

  @Test
  void aKeyWhoseComponentsWouldBeSwapped() {
    assertRefused(
        in -> in.lines().groupBy(s -> new Trip(s, "")).aggregate(Back.class, count()).write(CSV),
        "Back.class",
        "must begin as the key's do: [from, to]");
  }

  @Test
  void aRecordThatAShuffleWouldChange() {
    Pipeline pipeline = in -> in.lines().map(s -> new Euros(250)).distinct().write(CSV);
    assertThatThrownBy(() -> InMemory.run(pipeline, List.of("")))
        .hasMessageContainingAll("a shuffle would change", "Euros");
    Pipeline trims = in -> in.lines().map(s -> new Trip(s, s)).distinct().write(CSV);
    assertThat(InMemory.run(trims, List.of(" a", "a "))).hasSize(2);
  }

  @Test
  void aUnitTestSeesMistakesOfTheOutput() {
    assertRefused(in -> in.read(Sale.class).write(CSV, "nosuch"), "nosuch", "not [nosuch]");
    Pipeline nulls = in -> in.lines().map(s -> new Price(null, 1)).write(CSV);
    assertThatThrownBy(() -> InMemory.run(nulls, List.of(""))).hasMessageContaining("is null");
  }

  @Test
  void inputsAndParametersThatAreMissingOrUnused() {
    assertRefused(in -> in.lines(1).write(TEXT), "lines(1)", "is started with 1 input");
    assertRefused(
        in -> in.lines((int) Long.parseLong(in.parameters().get("which"))).write(TEXT),
        "which",
        "needs the parameter which");
    assertThatThrownBy(() -> InMemory.run(in -> in.lines(0).write(TEXT), List.of(), List.of()))
        .hasMessageContaining("does not use input 1");
  }

  @Test
  void aggregatesWithoutAValue() {
    assertRefused(
        in -> in.read(Sale.class).aggregate(min(Sale::units)).write(CSV), "min(", "ifAny");
    Sale large = new Sale("", Optional.empty(), Integer.MAX_VALUE);
    assertRefused(
        in -> in.read(Sale.class).aggregate(sum(Sale::units)).write(CSV),
        "sum(",
        "4294967294 does not fit an int",
        large,
        large);
  }

  private static boolean seen(Sale unused) {
    ROWS_SEEN.incrementAndGet();
    return true;
  }

  @Test
  void aWrongFolderColumnIsFoundBeforeAnyTask() {
    Pipeline pipeline =
        in -> in.read(Sale.class).filter(s -> seen(s)).distinct().distinct().write(CSV, "day");
    assertThatThrownBy(() -> runOn("shop,units\na,1\n", pipeline, Map.of()))
        .hasMessageContaining("not [day]")
        .satisfies(thrown -> assertNames(thrown, "\"day\""));
    assertThat(ROWS_SEEN).hasValue(0);
  }

  @Test
  void soIsAMissingColumn() {
    Pipeline pipeline =
        in -> {
          Table<Sale> sales = in.read(Sale.class).filter(sale -> seen(sale)).distinct();
          Table<Price> prices = in.read(Price.class);
          return sales.join(prices, Sale::shop, Price::shop, (sale, price) -> sale).write(CSV);
        };
    assertThatThrownBy(() -> runOn("shop,units\na,1\n", pipeline, Map.of()))
        .hasMessageContainingAll("cents", "no such column")
        .satisfies(thrown -> assertNames(thrown, "Price.class"));
    assertThat(ROWS_SEEN).hasValue(0);
  }

  @Test
  void aFunctionThatFailsNamesItsLineAndRow() {
    Pipeline pipeline = in -> in.read(Sale.class).map(sale -> 6 / sale.units).write(TEXT);
    assertThatThrownBy(() -> runOn("shop,units\na,1\nb,0\n", pipeline, Map.of()))
        .hasMessageContaining("/ by zero")
        .hasMessageContaining("in.csv")
        .satisfies(thrown -> assertNames(thrown, "6 / sale.units"));
  }

  @Test
  void soDoesAFailureWithoutAFrameOfTheUsers() {
    assertFailsAt(in -> in.lines().map(Long::valueOf).write(TEXT), "Long::valueOf");
    assertFailsAt(in -> in.lines().where(Long::valueOf, is(1L)).write(TEXT), "is(1L)");
    assertFailsAt(in -> in.lines().map(s -> new Price(null, 1)).distinct().write(CSV), "null, 1");
    assertFailsAt(in -> in.lines().distinct().map(s -> new Price(null, 2)).write(CSV), "null, 2");
    assertFailsAt(in -> in.lines().aggregate(sum(Long::valueOf)).write(CSV), "sum(Long");
    assertFailsAt(in -> in.lines().map(s -> (String) null).write(CSV), "(String) null");
    assertFailsAt(in -> in.lines().map(s -> new Trip(null, s)).write(CSV), "from.strip()");
    assertFailsAt(
        in ->
            in.lines()
                .join(in.lines(), s -> 1, s -> 1, System::getProperty)
                .map(Long::decode)
                .write(CSV),
        "decode");
  }

  private void assertFailsAt(Pipeline pipeline, String code) {
    TaskFailure failure =
        catchThrowableOfType(TaskFailure.class, () -> runOn("a", pipeline, Map.of()));
    assertNames(failure, code);
    assertThat(
            failure
                .fault()
                .trace()
                .lines()
                .filter(
                    line -> line.contains("at dev.troupe") || line.contains("MistakesTest.java")))
        .first()
        .asString()
        .contains("MistakesTest.java");
  }

  @Test
  void aWrongParameterOfTheLastStageIsFoundBeforeAnyTask() {
    Pipeline pipeline =
        in -> in.read(Sale.class).filter(s -> seen(s)).aggregate(count()).distinct().write(TEXT);
    for (String name : List.of("output.compression", "job.reducers")) {
      assertThatThrownBy(() -> runOn("shop,units\na,1\n", pipeline, Map.of(name, "10001")))
          .hasMessageContaining(name);
    }
    assertThat(ROWS_SEEN).hasValue(0);
  }

  @Test
  void onlyRowsOfAnInputAreSkippedAsBad() throws Exception {
    Map<String, String> skip = Map.of("job.skip-bad-records", "true");
    String csv = "shop,units\na,1\nb,0\nc,x\n";
    Pipeline late = in -> in.read(Sale.class).distinct().map(s -> 6 / s.units).write(TEXT);
    assertThatThrownBy(() -> runOn(csv, late, skip)).hasMessageContaining("/ by zero");
    runOn(csv, in -> in.read(Sale.class).map(s -> 6 / s.units).distinct().write(TEXT), skip);
    assertThat(Outputs.lines(folder.resolve("out"))).containsExactly("6");
  }

  @Test
  void aBroadcastThatIsTooLarge() {
    Pipeline pipeline =
        in -> {
          Table<String> large =
              in.lines().flatMap(String.class, line -> Collections.nCopies(9_000, line));
          return in.lines().join(large.broadcast(), s -> s, s -> s, (a, b) -> a).write(TEXT);
        };
    Map<String, String> small = Map.of("job.heap-megabytes", "32");
    for (String text : List.of("x".repeat(1_000), "x\n".repeat(30))) {
      assertThatThrownBy(() -> runOn(text, pipeline, small))
          .hasMessageContaining("more than 8 MB")
          .satisfies(thrown -> assertNames(thrown, "large.broadcast()"));
    }
  }
}
