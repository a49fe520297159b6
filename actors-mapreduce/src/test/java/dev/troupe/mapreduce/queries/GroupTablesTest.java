package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.countDistinct;
import static dev.troupe.mapreduce.pipeline.Aggregate.custom;
import static dev.troupe.mapreduce.pipeline.Aggregate.max;
import static dev.troupe.mapreduce.pipeline.Aggregate.mean;
import static dev.troupe.mapreduce.pipeline.Aggregate.min;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.task.sort.KeyHash;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codecs;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds groups in blocks equal to groups in single pairs, with tables so small that they overflow.
 * {@code -Dgroups.seeds=N} chooses more seeds.
 */
class GroupTablesTest {
  record Row(String key, long n, double x, BigDecimal price, Optional<String> tag) {}

  record Sums(String key, long rows, long n, double x, BigDecimal price) {}

  record Means(String key, double n, double x, double price) {}

  record Rest(String key, long tags, long ns, double least, BigDecimal most, String all) {}

  private enum Way {
    PAIRS,
    BLOCKS,
    RELAYED
  }

  private static final List<Function<Table<Row>, Table<?>>> OPERATORS =
      List.of(
          rows ->
              rows.groupBy(Row::key)
                  .aggregate(Sums.class, count(), sum(Row::n), sum(Row::x), sum(Row::price)),
          rows ->
              rows.groupBy(Row::key)
                  .aggregate(Means.class, mean(Row::n), mean(Row::x), mean(Row::price)),
          rows ->
              rows.groupBy(Row::key)
                  .aggregate(
                      Rest.class,
                      countDistinct(Row::tag),
                      countDistinct(Row::n),
                      min(Row::x),
                      max(Row::price),
                      custom(
                          "",
                          (String all, Row row) -> last(all + row.n),
                          (a, b) -> last(a + b),
                          all -> all)),
          rows -> rows.aggregate(countDistinct(Row::x)),
          rows -> rows.groupBy(Row::key).top(3, descending(Row::tag)),
          rows -> rows.top(300, ascending(Row::key)),
          Table::distinct);

  @TempDir Path folder;
  private long spilled;

  private static String last(String text) {
    return text.substring(Math.max(0, text.length() - 60));
  }

  private static long[] seeds() {
    return LongStream.rangeClosed(1, Long.getLong("groups.seeds", 2)).toArray();
  }

  @Test
  void neitherBlocksNorMemoryChangeARowOrTheOrder() {
    for (long seed : seeds()) {
      List<Row> rows = rows(new Random(seed));
      for (int i = 0; i < OPERATORS.size(); i++) {
        Shuffle shuffle = shuffle(i);
        List<Object> expected = run(shuffle, rows, Way.PAIRS, 1 << 30);
        for (Way way : Way.values()) {
          for (int memory : List.of(1 << 15, 1 << 30)) {
            assertThat(run(shuffle, rows, way, memory))
                .as("seed %s, operator %s, %s in %s bytes", seed, i, way, memory)
                .isEqualTo(expected);
          }
        }
      }
    }
    assertThat(spilled).isPositive();
  }

  @Test
  void sumsMeansAndTopsAreThoseOfPlainArithmetic() {
    for (long seed : seeds()) {
      List<Row> rows = rows(new Random(seed));
      List<Object> sums = new ArrayList<>();
      List<Object> means = new ArrayList<>();
      List<Object> tops = new ArrayList<>();
      for (List<Row> group : rows.stream().collect(Collectors.groupingBy(Row::key)).values()) {
        String key = group.get(0).key;
        BigDecimal n = total(group, row -> BigDecimal.valueOf(row.n));
        BigDecimal x = total(group, row -> new BigDecimal(row.x));
        BigDecimal price = total(group, Row::price);
        sums.add(new Sums(key, group.size(), n.longValueExact(), x.doubleValue(), price));
        means.add(new Means(key, share(n, group), share(x, group), share(price, group)));
        group.stream()
            .sorted(Comparator.comparing((Row row) -> row.tag.orElse("")).reversed())
            .limit(3)
            .forEach(tops::add);
      }
      assertThat(new HashSet<>(run(shuffle(0), rows, Way.BLOCKS, 1 << 30)))
          .isEqualTo(new HashSet<>(sums));
      assertThat(new HashSet<>(run(shuffle(1), rows, Way.BLOCKS, 1 << 30)))
          .isEqualTo(new HashSet<>(means));
      assertThat(new HashSet<>(run(shuffle(4), rows, Way.BLOCKS, 1 << 30)))
          .isEqualTo(new HashSet<>(tops));
    }
  }

  private static BigDecimal total(List<Row> group, Function<Row, BigDecimal> term) {
    return group.stream().map(term).reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static double share(BigDecimal sum, List<Row> group) {
    return sum.divide(BigDecimal.valueOf(group.size()), MathContext.DECIMAL128).doubleValue();
  }

  /** Keys are skewed, and of all lengths around those at which their handling changes. */
  private static List<Row> rows(Random random) {
    List<Row> rows = new ArrayList<>();
    int groups = 1 << random.nextInt(6, 16);
    while (rows.size() < 1_500) {
      int group = (int) Math.pow(groups, random.nextDouble());
      String key = "\0a".repeat(List.of(0, 2, 3, 6, 150).get(group % 5)) + group;
      boolean wild = random.nextInt(20) == 0;
      Row row =
          new Row(
              key,
              random.nextLong() >> (wild ? 11 : 56),
              wild
                  ? Math.scalb(random.nextGaussian(), random.nextInt(-1_000, 1_000))
                  : random.nextInt(-999, 99_999) / 100.0,
              wild
                  ? BigDecimal.valueOf(random.nextLong(), random.nextInt(-3, 25))
                  : BigDecimal.valueOf(random.nextInt(-5, 15) * 10L, random.nextInt(3)),
              Optional.of("t".repeat(wild ? 450 : 1) + random.nextInt(9))
                  .filter(tag -> random.nextBoolean()));
      rows.addAll(Collections.nCopies(random.nextInt(1, 3), row));
    }
    return rows;
  }

  private static Shuffle shuffle(int number) {
    return Inputs.plan(
            in -> OPERATORS.get(number).apply(in.read(Row.class)).write(OutputKind.TEXT),
            1,
            new Parameters(Map.of()))
        .plan()
        .stage(1)
        .shuffle();
  }

  /** Runs three map tasks and two reduce tasks. */
  private List<Object> run(Shuffle shuffle, List<Row> rows, Way way, int memory) {
    List<Map.Entry<ShuffleKey, byte[]>> pairs = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Alone task = new Alone(way == Way.BLOCKS, memory);
      Sink sink = shuffle.sender(0, task);
      rows.subList(rows.size() * i / 3, rows.size() * (i + 1) / 3).forEach(sink);
      sink.finish();
      pairs.addAll(way == Way.RELAYED ? relayed(shuffle, task.pairs, memory) : task.pairs);
    }
    pairs.sort(
        Map.Entry.comparingByKey(
            Comparator.comparing(ShuffleKey::group, Arrays::compareUnsigned)
                .thenComparing(ShuffleKey::order, Arrays::compareUnsigned)));
    List<Object> result = new ArrayList<>();
    int partitions = shuffle.partitioning() == Shuffle.Partitioning.SINGLE ? 1 : 2;
    for (int partition = 0; partition < partitions; partition++) {
      Map<String, List<byte[]>> groups = new LinkedHashMap<>();
      for (Map.Entry<ShuffleKey, byte[]> pair : pairs) {
        ByteSink key = Task.unboundedSink();
        Codecs.of(byte[].class).writePart(pair.getKey().group(), key);
        if (KeyHash.partition(KeyHash.of(key.array(), key.length()), partitions) == partition) {
          groups
              .computeIfAbsent(
                  HexFormat.of().formatHex(pair.getKey().group()), any -> new ArrayList<>())
              .add(pair.getValue());
        }
      }
      Shuffle.Receiver receiver =
          shuffle.receiver(result::add, new Alone(way != Way.PAIRS, memory));
      groups.forEach(
          (key, values) ->
              receiver.group(
                  new ShuffleKey(HexFormat.of().parseHex(key), ShuffleKey.none()),
                  values.iterator()));
      receiver.finish();
    }
    return result;
  }

  private List<Map.Entry<ShuffleKey, byte[]>> relayed(
      Shuffle shuffle, List<Map.Entry<ShuffleKey, byte[]>> stored, int memory) {
    Alone task = new Alone(true, memory);
    Shuffle.Relay relay = shuffle.relay(task);
    stored.forEach(pair -> relay.accept(pair.getKey(), pair.getValue()));
    relay.finish();
    return task.pairs;
  }

  /** A task without an engine. */
  private final class Alone implements Task {
    private static final int MAX_BYTES = 1_300;

    private final List<Map.Entry<ShuffleKey, byte[]>> pairs = new ArrayList<>();
    private final boolean blocks;
    private final long memory;

    Alone(boolean blocks, long memory) {
      this.blocks = blocks;
      this.memory = memory;
    }

    @Override
    public void emit(ShuffleKey key, byte[] value) {
      assertThat(value.length).isLessThanOrEqualTo(MAX_BYTES);
      pairs.add(Map.entry(key, value));
    }

    @Override
    public boolean sendsBlocks() {
      return blocks;
    }

    @Override
    public boolean receivesBlocks() {
      return blocks;
    }

    @Override
    public int partitions() {
      return 2;
    }

    @Override
    public long memory() {
      return memory;
    }

    @Override
    public void write(Object row) {
      throw new AssertionError("a shuffle writes no result");
    }

    @Override
    public void broadcast(int stage, Consumer<byte[]> each) {
      throw new AssertionError("there is no broadcast");
    }

    @Override
    public Path scratch() {
      return folder;
    }

    @Override
    public void count(String counter, long amount) {
      spilled += amount;
    }

    @Override
    public Parameters parameters() {
      return new Parameters(Map.of("record.max-bytes", String.valueOf(MAX_BYTES)));
    }

    @Override
    public void alive() {}
  }
}
