package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.countDistinct;
import static dev.troupe.mapreduce.pipeline.Aggregate.custom;
import static dev.troupe.mapreduce.pipeline.Aggregate.max;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Condition.above;
import static dev.troupe.mapreduce.pipeline.Condition.oneOf;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.task.LocalRunner;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows the operators at their edges: exact numbers, equal keys, and more than fits in memory. */
class OperatorsTest {
  record Real(double x) {}

  record Whole(long n) {}

  record Price(BigDecimal price) {}

  record Small(int n) {}

  record Box<V>(V value) {}

  record Seen(List<String> words) {}

  record Maybe(Optional<Long> n) {}

  record Counted(String word, long count) {}

  record Sums(long rows, long left, long right) {}

  record Wide(long key, long n, String filler) {}

  private static double sumOf(double... terms) {
    Pipeline adds = in -> in.read(Real.class).aggregate(sum(Real::x)).write(TEXT);
    return (Double) InMemory.run(adds, Arrays.stream(terms).mapToObj(Real::new).toList()).get(0);
  }

  @Test
  void doublesAreRoundedOnce() {
    assertThat(sumOf(1e100, 1, -1e100, 0.1, 1e-100)).isEqualTo(1.1);
    assertThat(sumOf(Double.MAX_VALUE, Double.MAX_VALUE, -Double.MAX_VALUE))
        .isEqualTo(Double.MAX_VALUE);
    assertThat(sumOf(0x1p53, 1, 0x1p-200)).isEqualTo(0x1p53 + 2);
    assertThat(sumOf(1, Double.NEGATIVE_INFINITY)).isEqualTo(Double.NEGATIVE_INFINITY);
    assertThat(sumOf(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY)).isNaN();
    assertThat(sumOf()).isZero();
  }

  @Test
  void aSumMayOverflowOnItsWay() {
    Pipeline adds = in -> in.read(Whole.class).aggregate(sum(Whole::n)).write(TEXT);
    List<Whole> terms =
        Stream.of(Long.MAX_VALUE, Long.MAX_VALUE, -5L, Long.MIN_VALUE).map(Whole::new).toList();
    assertThat(InMemory.run(adds, terms)).containsExactly(Long.MAX_VALUE - 6);
  }

  @Test
  void keysAreEqualAsInSql() {
    Pipeline prices =
        in ->
            in.read(Price.class)
                .groupBy(Price::price)
                .aggregate(count(), (price, count) -> price + " " + count)
                .write(TEXT);
    assertThat(
            InMemory.run(
                prices, Stream.of("1.50", "1.5").map(BigDecimal::new).map(Price::new).toList()))
        .containsExactly("1.5 2");
    Pipeline zeros = in -> in.read(Real.class).aggregate(countDistinct(Real::x)).write(TEXT);
    assertThat(InMemory.run(zeros, List.of(new Real(0.0), new Real(-0.0)))).containsExactly(1L);
    Pipeline widths =
        in ->
            in.read(0, Small.class)
                .join(in.read(1, Whole.class), Small::n, Whole::n, (a, b) -> b)
                .write(TEXT);
    assertThat(InMemory.run(widths, List.of(new Small(-7)), List.of(new Whole(-7), new Whole(7))))
        .containsExactly(new Whole(-7));
  }

  @Test
  void anIntIsAConditionOnAnyWiderNumber() {
    Pipeline longs = in -> in.read(Whole.class).where(Whole::n, oneOf(3, 2)).write(TEXT);
    assertThat(InMemory.run(longs, List.of(new Whole(1), new Whole(2))))
        .containsExactly(new Whole(2));
    Pipeline reals = in -> in.read(Real.class).where(Real::x, above(5)).write(TEXT);
    assertThat(InMemory.run(reals, List.of(new Real(5), new Real(Double.NaN)))).hasSize(1);
  }

  @Test
  void oneMethodReferenceServesTwoTypes() {
    Pipeline texts =
        in ->
            in.read(0, Small.class)
                .map(Object::toString)
                .union(in.read(1, Whole.class).map(Object::toString))
                .write(TEXT);
    assertThat(InMemory.run(texts, List.of(new Small(1)), List.of(new Whole(2))))
        .containsExactly("Small[n=1]", "Whole[n=2]");
    Pipeline boxes =
        in -> {
          Table<Integer> lengths = in.lines().map(s -> new Box<>(s.length())).map(Box::value);
          return lengths.map(n -> new Box<>("#" + n)).map(Box::value).write(TEXT);
        };
    assertThat(InMemory.run(boxes, List.of("ab"))).containsExactly("#2");
  }

  private static Seen add(Seen seen, List<String> words) {
    seen.words.addAll(words);
    return seen;
  }

  @Test
  void aStatesListsCanBeChanged() {
    Aggregate<String, Seen> all =
        custom(
            new Seen(List.of()),
            (seen, word) -> add(seen, List.of(word)),
            (seen, more) -> add(seen, more.words),
            seen -> seen);
    assertThat(InMemory.run(in -> in.lines().aggregate(all).write(TEXT), List.of("b", "a")))
        .containsExactly(new Seen(List.of("b", "a")));
  }

  @Test
  void aMissingValueIsLastWithinARecordToo() {
    List<Maybe> rows = List.of(new Maybe(Optional.empty()), new Maybe(Optional.of(1L)));
    Pipeline sorts = in -> in.read(Maybe.class).sort(ascending(row -> row)).write(TEXT);
    assertThat(InMemory.run(sorts, rows)).containsExactly(rows.get(1), rows.get(0));
  }

  @Test
  void aResultWithoutAnyTaskStillHasItsColumns(@TempDir Path folder) throws Exception {
    Files.writeString(Files.createDirectories(folder.resolve("in/n=1")).resolve("a.csv"), "x\n1\n");
    Pipeline none = in -> in.read(Whole.class).where(Whole::n, above(1)).write(OutputKind.CSV);
    LocalRunner.run(none, List.of(folder + "/in"), folder + "/out", Map.of());
    assertThat(Outputs.lines(folder.resolve("out"))).containsExactly("n");
  }

  @Test
  void stringsHaveOneOrderEverywhere() {
    List<String> texts = List.of("\ud83d\ude00", "\uffee", "a");
    Pipeline sorted =
        in -> in.lines().where(s -> s, above("a")).sort(ascending(s -> s)).write(TEXT);
    assertThat(InMemory.run(sorted, texts)).containsExactly("\uffee", "\ud83d\ude00");
    Pipeline last = in -> in.lines().aggregate(max(s -> s)).write(TEXT);
    assertThat(InMemory.run(last, texts)).containsExactly("\ud83d\ude00");
  }

  @Test
  void anOwnSumOfDoublesDoesNotDependOnTheSplits(@TempDir Path folder) throws Exception {
    Path input = Files.createDirectory(folder.resolve("in"));
    Files.writeString(input.resolve("a"), "1e16\n");
    Files.writeString(input.resolve("b"), "1\n1\n");
    Pipeline adds =
        in ->
            in.lines()
                .aggregate(
                    custom(0.0, (s, line) -> s + Double.parseDouble(line), Double::sum, s -> s))
                .write(TEXT);
    LocalRunner.run(adds, List.of(input.toString()), folder + "/out", Map.of());
    assertThat(Outputs.lines(folder.resolve("out"))).containsExactly("1.0E16");
  }

  @Test
  void groupsThatOverflowTheTableAreStillAddedOnce() {
    Pipeline counts =
        in ->
            in.lines()
                .flatMap(Long.class, line -> LongStream.range(0, 150_000).boxed().toList())
                .groupBy(n -> n)
                .aggregate(count(), (n, count) -> new Counted("times " + count, n))
                .groupBy(Counted::word)
                .aggregate(Counted.class, count())
                .write(TEXT);
    assertThat(InMemory.run(counts, List.of("", "")))
        .containsExactly(new Counted("times 2", 150_000));
  }

  /** The key 0 has three portions of right rows, and shares its bucket with unmatched keys. */
  @Test
  void aFrequentKeyOnTheRightIsJoinedInPortions() {
    String filler = "x".repeat(1_000);
    List<Wide> right =
        LongStream.range(0, 20_000)
            .mapToObj(n -> new Wide(n % 10 == 9 ? n : 0, 1, filler))
            .toList();
    List<Wide> left =
        LongStream.of(0, 0, 9, 19_999, -1).mapToObj(key -> new Wide(key, 1, "")).toList();
    Pipeline joins =
        in ->
            in.read(0, Wide.class)
                .fullJoin(
                    in.read(1, Wide.class),
                    Wide::key,
                    Wide::key,
                    (a, b) -> new Sums(1, a.map(Wide::n).orElse(0L), b.map(Wide::n).orElse(0L)))
                .aggregate(Sums.class, count(), sum(Sums::left), sum(Sums::right))
                .write(TEXT);
    assertThat(InMemory.run(joins, left, right))
        .containsExactly(new Sums(36_000 + 2_000 + 1, 36_000 + 3, 36_000 + 2_000));
  }

  @Test
  void aLargeSortIsCutIntoRanges(@TempDir Path folder) throws Exception {
    List<String> lines = new Random(1).longs(20_000).mapToObj(Long::toHexString).toList();
    Files.write(folder.resolve("in"), lines);
    Pipeline sorts = in -> in.lines().sort(ascending(s -> s)).write(TEXT);
    LocalRunner.run(sorts, List.of(folder + "/in"), folder + "/out", Map.of("job.reducers", "4"));
    assertThat(Outputs.lines(folder.resolve("out"))).isEqualTo(lines.stream().sorted().toList());
    assertThat(Outputs.of(folder.resolve("out")).values())
        .hasSize(4)
        .allMatch(part -> part.lines().count() > 4_000);
  }
}
