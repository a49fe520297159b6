package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.countDistinct;
import static dev.troupe.mapreduce.pipeline.Aggregate.custom;
import static dev.troupe.mapreduce.pipeline.Aggregate.ifAny;
import static dev.troupe.mapreduce.pipeline.Aggregate.max;
import static dev.troupe.mapreduce.pipeline.Aggregate.mean;
import static dev.troupe.mapreduce.pipeline.Aggregate.median;
import static dev.troupe.mapreduce.pipeline.Aggregate.ofPresent;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.Groups;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Ordering;
import dev.troupe.mapreduce.pipeline.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Holds lag, lead and running aggregates against plain lists, on rows with many ties. */
class WindowsTest {
  record Sale(int id, int shop, int day, Optional<Long> units) {}

  record Days(List<Integer> all) {}

  /** An operator, and its value for the row at an index of a sorted group. */
  private record Case(
      Function<Groups<Integer, Sale>, Table<String>> operator,
      BiFunction<List<Sale>, Integer, Object> expected) {}

  private static final Ordering<Sale> ORDER = descending(Sale::day);

  private static String line(Sale sale, Object value) {
    return sale.id + " " + value;
  }

  private static <V> Case running(Aggregate<Sale, V> aggregate, Function<List<Sale>, V> plain) {
    return new Case(
        groups -> groups.running(ORDER, aggregate, WindowsTest::line),
        (group, index) -> plain.apply(group.subList(0, index + 1)));
  }

  private static Optional<Sale> at(List<Sale> group, int index) {
    return index >= 0 && index < group.size() ? Optional.of(group.get(index)) : Optional.empty();
  }

  private static LongStream days(List<Sale> sales) {
    return sales.stream().mapToLong(Sale::day);
  }

  /** Its last function empties the state, which later rows must not notice. */
  private static Aggregate<Sale, Integer> drained() {
    return custom(
        new Days(List.of()),
        (state, sale) -> {
          state.all.add(sale.day);
          return state;
        },
        (state, more) -> state,
        state -> {
          int size = state.all.size();
          state.all.clear();
          return size;
        });
  }

  private static List<Case> cases(int offset) {
    return List.of(
        new Case(g -> g.lag(ORDER, WindowsTest::line), (group, i) -> at(group, i - 1)),
        new Case(g -> g.lead(ORDER, WindowsTest::line), (group, i) -> at(group, i + 1)),
        new Case(g -> g.lag(offset, ORDER, WindowsTest::line), (group, i) -> at(group, i - offset)),
        new Case(
            g -> g.lead(offset, ORDER, WindowsTest::line), (group, i) -> at(group, i + offset)),
        running(count(), sales -> (long) sales.size()),
        running(sum(Sale::day), sales -> (int) days(sales).sum()),
        running(mean(Sale::day), sales -> days(sales).average().orElseThrow()),
        running(max(Sale::id), sales -> sales.stream().mapToInt(Sale::id).max().orElseThrow()),
        running(
            countDistinct(Sale::units),
            sales -> sales.stream().flatMap(sale -> sale.units.stream()).distinct().count()),
        running(
            ofPresent(Sale::units, sum(units -> units)),
            sales -> sales.stream().flatMap(sale -> sale.units.stream()).reduce(Long::sum)),
        running(
            custom(0.0, (state, sale) -> state / 3 + sale.id, (one, other) -> one, state -> state),
            sales -> sales.stream().map(sale -> 1.0 * sale.id).reduce(0.0, (a, b) -> a / 3 + b)),
        running(drained(), List::size));
  }

  @Test
  void eachRowGetsWhatASortedListGivesIt() {
    for (int seed = 0; seed < Integer.getInteger("pipelines.seeds", 24); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Sale> sales = new ArrayList<>();
      for (int id = random.nextInt(80); id > 0; id--) {
        Optional<Long> units = Optional.of(random.nextLong(9)).filter(own -> own > 3);
        sales.add(new Sale(id, random.nextInt(5), random.nextInt(6), units));
      }
      List<Case> cases = cases(random.nextInt(2, 12));
      Case chosen = cases.get(seed % cases.size());
      List<Object> expected = new ArrayList<>();
      for (Sale sale : sales) {
        List<Sale> group =
            sales.stream()
                .filter(other -> other.shop == sale.shop)
                .sorted(Comparator.comparing(Sale::day).reversed())
                .toList();
        expected.add(line(sale, chosen.expected.apply(group, group.indexOf(sale))));
      }
      assertThat(run(chosen.operator, Map.of(), sales))
          .as("seed %s", seed)
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  private static List<Object> run(
      Function<Groups<Integer, Sale>, Table<String>> operator,
      Map<String, String> parameters,
      List<Sale> sales) {
    return InMemory.run(
        in -> operator.apply(in.read(Sale.class).groupBy(Sale::shop)).write(TEXT),
        parameters,
        sales);
  }

  @Test
  void whatWouldNotFitIsRefused() {
    assertThatThrownBy(() -> run(g -> g.lag(0, ORDER, WindowsTest::line), Map.of(), List.of()))
        .hasMessageContaining("from 1 to 10000, not 0");
    assertThatThrownBy(
            () -> run(running(ifAny(median(Sale::day)), null).operator, Map.of(), List.of()))
        .hasMessageContaining("cannot be running");
    List<Sale> many =
        IntStream.range(0, 360_000).mapToObj(id -> new Sale(id, 7, 0, Optional.empty())).toList();
    Map<String, String> small = Map.of("job.heap-megabytes", "32");
    assertThatThrownBy(() -> run(running(countDistinct(Sale::id), null).operator, small, many))
        .hasMessageContaining("group 7 needs more than 8 MB");
  }
}
