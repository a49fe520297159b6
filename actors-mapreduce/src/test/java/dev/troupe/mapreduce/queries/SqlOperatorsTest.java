package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.api.OutputKind.DELTA;
import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.collect;
import static dev.troupe.mapreduce.pipeline.Aggregate.collectDistinct;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.discretePercentile;
import static dev.troupe.mapreduce.pipeline.Aggregate.ifAny;
import static dev.troupe.mapreduce.pipeline.Aggregate.median;
import static dev.troupe.mapreduce.pipeline.Aggregate.percentile;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Query;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.task.LocalRunner;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows percentiles, lists, ranks, semi joins and several outputs at their edges. */
class SqlOperatorsTest {
  record Real(double x) {}

  record Whole(long n) {}

  record Price(BigDecimal price) {}

  record Maybe(Optional<Integer> n) {}

  record Holder(List<BigDecimal> all, List<BigDecimal> different, Optional<BigDecimal> middle) {}

  private static <T extends Record> Object of(Class<T> type, Aggregate<T, ?> one, List<T> rows) {
    Pipeline pipeline = in -> in.read(type).aggregate(one).write(TEXT);
    return InMemory.run(pipeline, rows).get(0);
  }

  private static Object medianOf(double... values) {
    return of(Real.class, median(Real::x), Arrays.stream(values).mapToObj(Real::new).toList());
  }

  private static List<Whole> upTo(long last) {
    return LongStream.rangeClosed(1, last).mapToObj(Whole::new).toList();
  }

  @Test
  void aMedianNeitherOverflowsNorTripsOverInfinities() {
    assertThat(medianOf(Double.MAX_VALUE, -Double.MAX_VALUE)).isEqualTo(0.0);
    assertThat(medianOf(Double.MAX_VALUE, Double.MAX_VALUE)).isEqualTo(Double.MAX_VALUE);
    assertThat(medianOf(Double.NEGATIVE_INFINITY, 1)).isEqualTo(Double.NEGATIVE_INFINITY);
    assertThat(medianOf(Double.NaN, 1, 2)).isEqualTo(2.0);
    assertThatThrownBy(SqlOperatorsTest::medianOf).hasMessageContaining("ifAny");
  }

  @Test
  void aFractionCountsAsItIsWritten() {
    assertThat(of(Whole.class, discretePercentile(0.07, Whole::n), upTo(100))).isEqualTo(7L);
    assertThat(of(Whole.class, discretePercentile(0, Whole::n), upTo(3))).isEqualTo(1L);
    assertThat(of(Whole.class, percentile(1, Whole::n), upTo(3))).isEqualTo(3.0);
    for (double wrong : new double[] {95, -0.1, Double.NaN}) {
      assertThatThrownBy(() -> percentile(wrong, Whole::n)).hasMessageContaining("from 0 to 1");
    }
  }

  @Test
  void decimalsKeepTheirScaleWhateverTheOrderOfTheInput() {
    Pipeline prices =
        in ->
            in.read(Price.class)
                .aggregate(
                    Holder.class,
                    collect(Price::price),
                    collectDistinct(Price::price),
                    ifAny(discretePercentile(1, Price::price)))
                .write(TEXT);
    List<Price> rows =
        Stream.of("10.00", "1.50", "1.5").map(BigDecimal::new).map(Price::new).toList();

    Holder held = (Holder) InMemory.run(prices, rows).get(0);

    assertThat(held.all)
        .containsExactlyInAnyOrderElementsOf(rows.stream().map(Price::price).toList())
        .isSorted();
    assertThat(held.different).hasSize(2);
    assertThat(held.middle).contains(new BigDecimal("10.00"));
    assertThat(InMemory.run(prices, List.of(rows.get(2), rows.get(0), rows.get(1))))
        .containsExactly(held);
    assertThat(InMemory.run(prices, List.of()))
        .containsExactly(new Holder(List.of(), List.of(), Optional.empty()));
  }

  @Test
  void aGroupThatIsTooLargeForAListIsRefusedWithItsKey() {
    Pipeline lists =
        in ->
            in.read(Whole.class)
                .groupBy(row -> "all")
                .aggregate(collect(row -> "x".repeat(100_000)), (key, list) -> list.size())
                .write(TEXT);
    Map<String, String> small = Map.of("job.heap-megabytes", "64");

    assertThat(InMemory.run(lists, small, upTo(80))).containsExactly(80);
    assertThatThrownBy(() -> InMemory.run(lists, small, upTo(90)))
        .hasMessageContaining("SqlOperatorsTest.java:")
        .hasMessageContaining("values of the group all need more than 16 MB");
  }

  @Test
  void aMissingKeyHasNoPartnerAndATieIsNumberedAsItCame() {
    List<Maybe> left =
        Stream.of(1, null, 2, 1).map(n -> new Maybe(Optional.ofNullable(n))).toList();
    List<Maybe> right = List.of(left.get(0), left.get(1), left.get(0));
    Pipeline all =
        in -> {
          var rows = in.read(0, Maybe.class);
          var others = in.read(1, Maybe.class);
          var groups = rows.groupBy(row -> 0);
          return Output.all(
              Map.of(
                  "semi", rows.semiJoin(others, Maybe::n, Maybe::n).write(CSV),
                  "anti", rows.antiJoin(others, Maybe::n, Maybe::n).write(CSV),
                  "tie", groups.rowNumber(ascending(row -> 0), (row, number) -> row).write(CSV)));
        };

    Map<String, List<Object>> outputs = InMemory.runAll(all, Map.of(), left, right);

    assertThat(outputs.get("semi")).containsExactly(left.get(0), left.get(3));
    assertThat(outputs.get("anti")).containsExactlyInAnyOrder(left.get(1), left.get(2));
    assertThat(outputs.get("tie")).isEqualTo(left);
  }

  static final class Words extends Query {
    @Override
    public Output define(Inputs in) {
      var words = in.lines().distinct();
      var lengths = words.map(word -> 6 / word.length()).sort(descending(n -> n));
      return outputs(Map.of("words", words.write(TEXT), "z", lengths.write(TEXT)));
    }
  }

  @Test
  void outputsShareTheirStagesAndAppearTogetherOrNotAtAll(@TempDir Path folder) throws Exception {
    assertThat(Inputs.plan(new Words(), 1, new Parameters(Map.of())).plan().stages())
        .map(Stage::describe)
        .map(work -> work.split(" ", 2)[0])
        .containsExactly("distinct", "map", "sort");
    Path in = Files.writeString(folder.resolve("in"), "to\nbe\nnot\nto\n\n");
    Path out = folder.resolve("out");
    List<String> inputs = List.of(in.toString());

    assertThatThrownBy(() -> LocalRunner.run(new Words(), inputs, out.toString(), Map.of()))
        .hasMessageContaining("by zero");
    assertThat(Outputs.of(folder)).containsOnlyKeys("in");

    Files.writeString(in, "to\nbe\nnot\nto\n");
    LocalRunner.run(new Words(), inputs, out.toString(), Map.of());
    assertThat(Outputs.lines(out.resolve("words"))).containsExactlyInAnyOrder("to", "be", "not");
    assertThat(Outputs.lines(out.resolve("z"))).containsExactly("3", "3", "2");
  }

  @Test
  void severalOutputsAreRefusedWhereTheyCannotBeOneNewFolder() {
    assertThatThrownBy(
            () -> InMemory.runAll(new Words(), Map.of("output.mode", "append"), List.of()))
        .hasMessageContaining("no --mode");
    Pipeline delta = in -> Output.all(Map.of("a", in.read(Whole.class).write(DELTA)));
    assertThatThrownBy(() -> InMemory.runAll(delta, Map.of(), List.of()))
        .hasMessageContaining("no Delta Lake");
    for (String name : List.of("", "..", "a/b", "_a", "day=1", "a@v1")) {
      Pipeline named = in -> Output.all(Map.of(name, in.lines().aggregate(count()).write(TEXT)));
      assertThatThrownBy(() -> InMemory.runAll(named, Map.of(), List.of()))
          .hasMessageContaining("an output's name");
    }
    assertThatThrownBy(() -> InMemory.run(new Words(), List.of())).hasMessageContaining("runAll");
  }

  @Test
  void aQueryInheritsEveryAggregateConditionAndOrdering() throws Exception {
    for (String owner : List.of("Aggregate", "Condition", "Ordering")) {
      for (Method method : Class.forName(Query.class.getPackageName() + "." + owner).getMethods()) {
        if (Modifier.isStatic(method.getModifiers())) {
          assertThat(Query.class.getDeclaredMethod(method.getName(), method.getParameterTypes()))
              .returns(method.getReturnType(), Method::getReturnType);
        }
      }
    }
  }

  static final class Copied extends Query {
    @Override
    public Output define(Inputs in) {
      return in.lines().write(TEXT);
    }
  }

  @Test
  void onlyAPlanWithNewerClassesIsKeptFromOlderWorkers() {
    List<Pipeline> newer =
        List.of(
            new Copied(),
            in ->
                in.read(Real.class)
                    .aggregate(ifAny(median(Real::x)))
                    .map(Optional::isEmpty)
                    .write(TEXT),
            in ->
                in.read(Real.class).aggregate(collect(Real::x)).map(all -> all.size()).write(TEXT),
            in -> in.lines().semiJoin(in.lines(), a -> a, b -> b).write(TEXT),
            in -> in.lines().crossJoin(in.lines(), (a, b) -> a + b).write(TEXT),
            in ->
                in.read(Whole.class)
                    .groupBy(Whole::n)
                    .rank(ascending(Whole::n), (row, rank) -> rank)
                    .write(TEXT),
            in -> Output.all(Map.of("one", in.lines().write(TEXT))));
    Pipeline older =
        in ->
            in.lines()
                .join(in.lines(), a -> a, b -> b, (a, b) -> a + b)
                .aggregate(count())
                .write(TEXT);
    Parameters none = new Parameters(Map.of());

    assertThat(newer)
        .allMatch(
            pipeline ->
                Inputs.plan(pipeline, 1, none)
                    .ofAllStages()
                    .equals(Map.of("job.needs-newer-tables", "true")));
    assertThat(Inputs.plan(older, 1, none).ofAllStages()).isEmpty();
  }
}
