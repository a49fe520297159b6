package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.pipeline.Aggregate.collect;
import static dev.troupe.mapreduce.pipeline.Aggregate.collectDistinct;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.countDistinct;
import static dev.troupe.mapreduce.pipeline.Aggregate.custom;
import static dev.troupe.mapreduce.pipeline.Aggregate.discretePercentile;
import static dev.troupe.mapreduce.pipeline.Aggregate.ifAny;
import static dev.troupe.mapreduce.pipeline.Aggregate.max;
import static dev.troupe.mapreduce.pipeline.Aggregate.mean;
import static dev.troupe.mapreduce.pipeline.Aggregate.median;
import static dev.troupe.mapreduce.pipeline.Aggregate.min;
import static dev.troupe.mapreduce.pipeline.Aggregate.ofPresent;
import static dev.troupe.mapreduce.pipeline.Aggregate.percentile;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Condition.atLeast;
import static dev.troupe.mapreduce.pipeline.Condition.between;
import static dev.troupe.mapreduce.pipeline.Condition.oneOf;
import static dev.troupe.mapreduce.pipeline.Condition.present;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.Fn;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Ordering;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws a pipeline, its parameters and its inputs from a seed, and evaluates it with plain
 * collections. It needs only the API, so that {@code mr run} takes this file.
 */
public final class RandomQuery implements Pipeline {
  static final int INPUTS = 3;
  private static final int MAX_ROWS = 3_000;
  private static final List<String> TAGS =
      List.of("", "a", "ab", "b", "a\0b", "é", "x".repeat(300));

  record Row(Optional<Long> key, String tag, long n, double x) {
    /** A line of JSON. */
    @Override
    public String toString() {
      return "{\"key\":%s,\"tag\":\"%s\",\"n\":%s,\"x\":%s}"
          .formatted(key.orElse(null), tag.replace("\0", "\\u0000"), n, x);
    }
  }

  record Batch(List<Row> rows) {}

  record Counts(Map<Both, Long> rows) {}

  record Both(Optional<Long> key, String tag) {}

  record Totals(
      Optional<Long> key,
      String tag,
      long rows,
      long different,
      double sum,
      long least,
      double mean) {}

  record Whole(long rows, Optional<Long> keys, Optional<String> last, double sum) {}

  record Spread(Optional<Long> key, double median, Optional<Double> high, String low) {}

  record Lists(String tag, List<Long> all, List<Optional<Long>> keys, List<Double> byN) {}

  /** A table, and the rows that it must have. */
  private record Known(Table<Row> table, List<Row> rows) {}

  private List<List<Row>> inputs;
  private boolean skips;
  private long divisor;
  private Random random;
  private List<Known> made;

  /** Known once the pipeline is defined. */
  List<Row> expected;

  boolean ordered;

  /** The rows of each output, if the parameter {@code outputs} asks for several. */
  final Map<String, List<Row>> expectedByName = new TreeMap<>();

  /** The rows of each input. */
  public static List<List<Row>> inputs(long seed) {
    Random random = new Random(new SplittableRandom(~seed).nextLong());
    return Stream.generate(
            () ->
                Stream.generate(() -> row(random)).limit(random.nextInt(5) == 0 ? 0 : 60).toList())
        .limit(INPUTS)
        .toList();
  }

  /** The seed itself, and parameters that no operator may trip over. */
  public static Map<String, String> parameters(long seed) {
    SplittableRandom random = new SplittableRandom(seed).split();
    Map<String, String> all =
        new TreeMap<>(
            Map.of(
                "seed",
                String.valueOf(seed),
                "job.join-filter",
                "always",
                "job.reducers",
                String.valueOf(random.nextInt(1, 5)),
                "job.split-bytes",
                random.nextBoolean() ? "0" : "3000",
                "job.skip-bad-records",
                String.valueOf(random.nextBoolean()),
                "record.max-bytes",
                random.nextBoolean() ? "16777216" : "4000"));
    if (seed % 3 == 2) {
      all.remove("job.reducers"); // its stages are then small
    }
    return all;
  }

  private static Row row(Random random) {
    return new Row(
        random.nextInt(5) == 0 ? Optional.empty() : Optional.of(random.nextLong(-3, 12)),
        TAGS.get(random.nextInt(TAGS.size())),
        random.nextInt(-4, 5),
        random.nextBoolean() ? 0.1 : random.nextGaussian() * Math.pow(10, random.nextInt(-9, 18)));
  }

  @Override
  public Output define(Inputs in) {
    long seed = in.parameters().get("seed", 0);
    inputs = inputs(seed);
    skips = Boolean.parseBoolean(in.parameters().get("job.skip-bad-records"));
    divisor = 2L + Math.floorMod(seed, 3);
    random = new Random(new SplittableRandom(seed).nextLong());
    made = new ArrayList<>();
    Known all = source(in, 0);
    for (int input = 1; input < INPUTS; input++) {
      all = steps(combine(all, source(in, input)));
    }
    if (random.nextInt(3) == 0) { // a table that is used twice
      all = steps(combine(all, made.get(random.nextInt(made.size()))));
    }
    ordered = random.nextBoolean();
    boolean down = random.nextBoolean();
    expected = ordered ? all.rows.stream().sorted(plainOrder(down)).toList() : all.rows;
    Output last = (ordered ? all.table.sort(order(down)) : all.table).write(OutputKind.JSON_LINES);
    long count = in.parameters().get("outputs", 1);
    return count == 1 ? last : withEarlierTables(last, count);
  }

  /** The outputs are planned by their names, so "m" comes among the others. */
  private Output withEarlierTables(Output last, long count) {
    Map<String, Output> outputs = new TreeMap<>(Map.of("m", last));
    expectedByName.put("m", expected);
    while (outputs.size() < count) {
      Known known = steps(made.get(random.nextInt(made.size())));
      String name = (random.nextBoolean() ? "a" : "z") + outputs.size();
      outputs.put(name, known.table.write(OutputKind.JSON_LINES));
      expectedByName.put(name, known.rows);
    }
    return Output.all(outputs);
  }

  private Known source(Inputs in, int position) {
    Table<Row> table = in.read(position, Row.class);
    List<Row> rows = inputs.get(position);
    return steps(
        skips
            ? new Known(table.map(RandomQuery::unlessBad), keep(rows, row -> !isBad(row)))
            : new Known(table, rows));
  }

  private static boolean isBad(Row row) {
    return row.n == 0 && row.tag.equals("a");
  }

  private static Row unlessBad(Row row) {
    if (isBad(row)) {
      throw new IllegalArgumentException("a bad row");
    }
    return row;
  }

  private Known steps(Known from) {
    Known known = from;
    for (int left = random.nextInt(3); left > 0; left--) {
      known = step(known.table, known.rows);
    }
    made.add(known);
    return known;
  }

  private Known step(Table<Row> table, List<Row> rows) {
    long n = random.nextInt(-3, 3);
    int count = random.nextInt(1, 30);
    boolean down = random.nextBoolean();
    return switch (random.nextInt(19)) {
      case 0 ->
          new Known(
              table.filter(row -> row.n % divisor != n), keep(rows, row -> row.n % divisor != n));
      case 1 ->
          new Known(
              table.where(Row::key, present(between(n, 9L))).where(Row::n, atLeast(n)),
              keep(rows, row -> row.key.filter(k -> k >= n && k <= 9).isPresent() && row.n >= n));
      case 2 ->
          new Known(
              table.where(Row::tag, oneOf(TAGS.subList(1, 6))),
              keep(rows, row -> TAGS.subList(1, 6).contains(row.tag)));
      case 3 ->
          new Known(table.map(RandomQuery::swap), rows.stream().map(RandomQuery::swap).toList());
      case 4 ->
          new Known(
              table.flatMap(Row.class, RandomQuery::repeat),
              rows.stream().flatMap(row -> repeat(row).stream()).toList());
      case 5 -> new Known(table.distinct(), rows.stream().distinct().toList());
      case 6 -> new Known(table.top(count, order(down)), first(rows, count, down));
      case 7 ->
          new Known(
              table.groupBy(Row::key).top(count / 8 + 1, order(down)),
              byGroup(rows, Row::key, group -> first(group, count / 8 + 1, down)));
      case 8 ->
          new Known(
              table
                  .groupBy(Row::tag)
                  .inOrder(order(down), Row.class, (tag, own, out) -> running(own).forEach(out)),
              byGroup(rows, Row::tag, group -> running(first(group, group.size(), down))));
      case 9 -> totals(table, rows);
      case 10 -> whole(table, rows);
      case 11 ->
          new Known(
              table
                  .groupBy(Row::n)
                  .inOrder(order(down), Batch.class, RandomQuery::inOneList)
                  .flatMap(Row.class, Batch::rows),
              rows);
      case 12 -> counted(table, rows);
      case 13 ->
          new Known(
              table.groupBy(Row::tag).rowNumber(order(down), RandomQuery::numbered),
              byGroup(rows, Row::tag, group -> plainNumbers(first(group, group.size(), down))));
      case 14, 15 -> ranked(table, rows, down, random.nextBoolean());
      case 16 -> spread(table, rows, random.nextInt(101));
      case 17 -> lists(table, rows);
      default ->
          new Known(
              table
                  .groupBy(Row::n)
                  .aggregate(
                      custom(0L, (hash, row) -> hash ^ row.tag.hashCode(), (a, b) -> a ^ b, x -> x),
                      (key, hash) -> new Row(Optional.of(key), "", hash, 1)),
              byGroup(rows, Row::n, RandomQuery::plainHash));
    };
  }

  private static Row numbered(Row row, long number) {
    return new Row(row.key, row.tag, number, row.x);
  }

  private static List<Row> plainNumbers(List<Row> sorted) {
    return IntStream.range(0, sorted.size()).mapToObj(i -> numbered(sorted.get(i), i + 1)).toList();
  }

  /** A rank is one more than the number of rows, or of different keys, that come before. */
  private static Known ranked(Table<Row> table, List<Row> rows, boolean down, boolean dense) {
    Ordering<Row> order = down ? descending(Row::key) : ascending(Row::key);
    Comparator<Long> keys =
        Comparator.nullsLast(down ? Comparator.<Long>reverseOrder() : Comparator.naturalOrder());
    List<Row> plain = new ArrayList<>();
    for (Row row : rows) {
      Stream<Optional<Long>> before =
          rows.stream()
              .filter(other -> other.tag.equals(row.tag))
              .map(Row::key)
              .filter(key -> keys.compare(key.orElse(null), row.key.orElse(null)) < 0);
      plain.add(numbered(row, 1 + (dense ? before.distinct() : before).count()));
    }
    var groups = table.groupBy(Row::tag);
    return new Known(
        dense
            ? groups.denseRank(order, RandomQuery::numbered)
            : groups.rank(order, RandomQuery::numbered),
        plain);
  }

  private static Known spread(Table<Row> table, List<Row> rows, int percent) {
    return new Known(
        table
            .groupBy(Row::key)
            .aggregate(
                Spread.class,
                median(Row::x),
                ofPresent(RandomQuery::ifEven, percentile(percent / 100.0, n -> n)),
                discretePercentile(percent / 100.0, Row::tag))
            .flatMap(Row.class, RandomQuery::rowsOfSpread),
        byGroup(rows, Row::key, group -> rowsOfSpread(plainSpread(group, percent))));
  }

  private static Optional<Long> ifEven(Row row) {
    return Optional.of(row.n).filter(n -> n % 2 == 0);
  }

  private static Spread plainSpread(List<Row> group, int percent) {
    List<String> tags = group.stream().map(Row::tag).sorted().toList();
    return new Spread(
        group.get(0).key,
        interpolated(group.stream().map(row -> new BigDecimal(row.x)), 50).orElseThrow(),
        interpolated(group.stream().flatMap(r -> ifEven(r).stream()).map(BigDecimal::new), percent),
        tags.get(
            IntStream.range(0, tags.size())
                .filter(i -> 100 * (i + 1) >= percent * tags.size())
                .findFirst()
                .orElseThrow()));
  }

  private static Optional<Double> interpolated(Stream<BigDecimal> values, int percent) {
    List<BigDecimal> sorted = values.sorted().toList();
    if (sorted.isEmpty()) {
      return Optional.empty();
    }
    int place = percent * (sorted.size() - 1);
    BigDecimal low = sorted.get(place / 100).multiply(new BigDecimal(100 - place % 100));
    BigDecimal high = sorted.get((place + 99) / 100).multiply(new BigDecimal(place % 100));
    return Optional.of(low.add(high).movePointLeft(2).doubleValue());
  }

  private static List<Row> rowsOfSpread(Spread all) {
    return List.of(
        new Row(all.key, all.low, 0, all.median),
        new Row(all.key, all.low, all.high.isPresent() ? 1 : 2, all.high.orElse(0.0)));
  }

  private static Known lists(Table<Row> table, List<Row> rows) {
    return new Known(
        table
            .groupBy(Row::tag)
            .aggregate(
                Lists.class,
                collect(Row::n),
                collectDistinct(Row::key),
                collect(Row::x, descending(Row::n)))
            .flatMap(Row.class, RandomQuery::rowsOfLists),
        byGroup(rows, Row::tag, group -> rowsOfLists(plainLists(group))));
  }

  private static Lists plainLists(List<Row> group) {
    return new Lists(
        group.get(0).tag,
        group.stream().map(Row::n).sorted().toList(),
        group.stream().sorted(plainOrder(false)).map(Row::key).distinct().toList(),
        group.stream()
            .sorted(Comparator.comparing(Row::n).reversed().thenComparing(Row::x))
            .map(Row::x)
            .toList());
  }

  /** They show the place of each value in its list. */
  private static List<Row> rowsOfLists(Lists lists) {
    return IntStream.range(0, lists.all.size())
        .mapToObj(
            i ->
                new Row(
                    lists.keys.get(i % lists.keys.size()),
                    lists.tag,
                    lists.all.get(i) * 3 + i,
                    lists.byN.get(i)))
        .toList();
  }

  /** Passes on the same list again and again. */
  private static void inOneList(Long key, Iterable<Row> rows, Consumer<Batch> out) {
    List<Row> list = new ArrayList<>();
    for (Row row : rows) {
      list.add(row);
      out.accept(new Batch(list));
      list.clear();
    }
  }

  private static Known counted(Table<Row> table, List<Row> rows) {
    Aggregate<Row, Counts> counts =
        custom(
            new Counts(Map.of()),
            (all, row) -> add(all, Map.of(new Both(row.key, ""), 1L)),
            (all, more) -> add(all, more.rows),
            all -> all);
    return new Known(
        table
            .aggregate(counts)
            .flatMap(
                Row.class,
                all ->
                    all.rows.entrySet().stream()
                        .map(one -> new Row(one.getKey().key, "", one.getValue(), 0))
                        .toList()),
        byGroup(rows, Row::key, group -> List.of(new Row(group.get(0).key, "", group.size(), 0))));
  }

  private static Counts add(Counts all, Map<Both, Long> more) {
    more.forEach((key, count) -> all.rows.merge(key, count, Long::sum));
    return all;
  }

  private static List<Row> plainHash(List<Row> group) {
    long hash = group.stream().mapToLong(row -> row.tag.hashCode()).reduce(0, (a, b) -> a ^ b);
    return List.of(new Row(Optional.of(group.get(0).n), "", hash, 1));
  }

  private static Known totals(Table<Row> table, List<Row> rows) {
    return new Known(
        table
            .groupBy(row -> new Both(row.key, row.tag))
            .aggregate(
                Totals.class,
                count(),
                countDistinct(Row::n),
                sum(Row::x),
                min(Row::n),
                mean(Row::x))
            .flatMap(Row.class, RandomQuery::rowsOf),
        byGroup(
            rows,
            row -> new Both(row.key, row.tag),
            group ->
                rowsOf(
                    new Totals(
                        group.get(0).key,
                        group.get(0).tag,
                        group.size(),
                        group.stream().map(Row::n).distinct().count(),
                        exact(group).doubleValue(),
                        group.stream().mapToLong(Row::n).min().orElseThrow(),
                        exact(group)
                            .divide(new BigDecimal(group.size()), MathContext.DECIMAL128)
                            .doubleValue()))));
  }

  private static List<Row> rowsOf(Totals all) {
    return List.of(
        new Row(all.key, all.tag, all.rows * 10 + all.different, all.sum),
        new Row(all.key, all.tag, all.least, all.mean));
  }

  private static Known whole(Table<Row> table, List<Row> rows) {
    Whole plain =
        new Whole(
            rows.size(),
            rows.stream().flatMap(row -> row.key.stream()).reduce(Long::sum),
            rows.stream().map(Row::tag).max(Comparator.naturalOrder()),
            exact(rows).doubleValue());
    return new Known(
        table
            .aggregate(
                Whole.class,
                count(),
                ofPresent(Row::key, sum(key -> key)),
                ifAny(max(Row::tag)),
                sum(Row::x))
            .map(RandomQuery::rowOf),
        List.of(rowOf(plain)));
  }

  private static Row rowOf(Whole all) {
    return new Row(all.keys, all.last.orElse("none"), all.rows, all.sum);
  }

  private Known combine(Known left, Known right) {
    int kind = random.nextInt(7);
    boolean byBoth = random.nextBoolean();
    boolean broadcast = random.nextBoolean() && kind != 2;
    List<Row> rows =
        switch (kind) {
          case 4, 5 ->
              keep(
                  left.rows,
                  a -> plainJoin(List.of(a), right.rows, byBoth, 0).isEmpty() == (kind == 5));
          case 6 ->
              left.rows.stream()
                  .flatMap(a -> right.rows.stream().map(b -> pair(Optional.of(a), Optional.of(b))))
                  .limit(MAX_ROWS + 1)
                  .toList();
          default -> plainJoin(left.rows, right.rows, byBoth, kind);
        };
    if (kind == 3 || rows.size() > MAX_ROWS) {
      return new Known(
          left.table.union(right.table),
          Stream.concat(left.rows.stream(), right.rows.stream()).toList());
    }
    Table<Row> other = broadcast ? right.table.broadcast() : right.table;
    Fn<Row, Both> both = row -> new Both(row.key, row.tag);
    Fn<Row, Optional<Long>> one = Row::key;
    Fn<Row, ?> key = byBoth ? both : one;
    return new Known(
        switch (kind) {
          case 0 ->
              left.table.join(other, key, key, (a, b) -> pair(Optional.of(a), Optional.of(b)));
          case 1 -> left.table.leftJoin(other, key, key, (a, b) -> pair(Optional.of(a), b));
          case 4 -> left.table.semiJoin(other, key, key);
          case 5 -> left.table.antiJoin(other, key, key);
          case 6 -> left.table.crossJoin(other, (a, b) -> pair(Optional.of(a), Optional.of(b)));
          default -> left.table.fullJoin(other, key, key, RandomQuery::pair);
        },
        rows);
  }

  private static List<Row> plainJoin(List<Row> left, List<Row> right, boolean byBoth, int kind) {
    List<Row> rows = new ArrayList<>();
    BitSet matched = new BitSet();
    for (Row a : left) {
      int before = rows.size();
      for (int i = 0; i < right.size(); i++) {
        Row b = right.get(i);
        if (a.key.isPresent() && a.key.equals(b.key) && (!byBoth || a.tag.equals(b.tag))) {
          rows.add(pair(Optional.of(a), Optional.of(b)));
          matched.set(i);
        }
      }
      if (kind > 0 && rows.size() == before) {
        rows.add(pair(Optional.of(a), Optional.empty()));
      }
    }
    for (int i = matched.nextClearBit(0);
        kind == 2 && i < right.size();
        i = matched.nextClearBit(i + 1)) {
      rows.add(pair(Optional.empty(), Optional.of(right.get(i))));
    }
    return rows;
  }

  private static Row pair(Optional<Row> a, Optional<Row> b) {
    return new Row(
        a.flatMap(Row::key),
        b.map(Row::tag).orElse("alone"),
        a.map(Row::n).orElse(7L) + 3 * b.map(Row::n).orElse(5L),
        a.or(() -> b).orElseThrow().x);
  }

  private static Row swap(Row row) {
    return new Row(Optional.of(row.n), row.tag, row.key.orElse(0L), row.x / 3);
  }

  private static List<Row> repeat(Row row) {
    return Collections.nCopies(Math.floorMod(row.n, 3), row);
  }

  private static List<Row> running(Iterable<Row> rows) {
    List<Row> out = new ArrayList<>();
    double total = 0;
    for (Row row : rows) {
      total += row.x;
      out.add(new Row(row.key, row.tag, out.size(), total));
    }
    return out;
  }

  private static Ordering<Row> order(boolean down) {
    return (down
            ? descending(Row::key).thenAscending(Row::tag)
            : ascending(Row::key).thenDescending(Row::tag))
        .thenDescending(Row::n)
        .thenAscending(Row::x);
  }

  private static Comparator<Row> plainOrder(boolean down) {
    Comparator<Long> keys = down ? Comparator.reverseOrder() : Comparator.naturalOrder();
    Comparator<String> tags = down ? Comparator.naturalOrder() : Comparator.reverseOrder();
    return Comparator.comparing((Row row) -> row.key.orElse(null), Comparator.nullsLast(keys))
        .thenComparing(Row::tag, tags)
        .thenComparing(Row::n, Comparator.reverseOrder())
        .thenComparing(Row::x);
  }

  private static List<Row> first(List<Row> rows, int count, boolean down) {
    return rows.stream().sorted(plainOrder(down)).limit(count).toList();
  }

  private static List<Row> keep(List<Row> rows, Predicate<Row> test) {
    return rows.stream().filter(test).toList();
  }

  private static List<Row> byGroup(
      List<Row> rows, Function<Row, Object> key, UnaryOperator<List<Row>> each) {
    return rows.stream().collect(Collectors.groupingBy(key)).values().stream()
        .flatMap(group -> each.apply(group).stream())
        .toList();
  }

  private static BigDecimal exact(List<Row> rows) {
    return rows.stream().map(row -> new BigDecimal(row.x)).reduce(BigDecimal.ZERO, BigDecimal::add);
  }
}
