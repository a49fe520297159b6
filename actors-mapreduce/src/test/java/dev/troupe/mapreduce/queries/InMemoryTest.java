package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.api.OutputKind.DELTA;
import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.custom;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Shows that a run on lists has the tasks, the checks and the parameters of any other. */
class InMemoryTest {

  record Words(List<String> all) {}

  record Cents(@Decimal(precision = 3, scale = 2) Optional<BigDecimal> value) {}

  record Event(List<Instant> times) {}

  record Euros(double price, String note) {
    Euros {
      price /= 100;
    }
  }

  record Tallies(Map<Words, Long> counts) {}

  private static void inOneList(Integer length, Iterable<String> words, Consumer<Words> out) {
    List<String> list = new ArrayList<>();
    for (String word : words) {
      list.add(word);
      out.accept(new Words(list));
      list.clear();
    }
  }

  private static Table<Words> reused(Inputs in) {
    return in.lines()
        .groupBy(String::length)
        .inOrder(ascending(word -> word), Words.class, InMemoryTest::inOneList);
  }

  @Test
  void aRowCountsAsItIsWhenItIsPassedOn() {
    List<String> equalHashes = List.of("Aa", "BB");
    Object[] each = {new Words(List.of("Aa")), new Words(List.of("BB"))};
    assertThat(InMemory.run(in -> reused(in).write(CSV), equalHashes)).containsExactly(each);
    assertThat(InMemory.run(in -> reused(in).distinct().write(CSV), equalHashes))
        .containsExactlyInAnyOrder(each);
  }

  @Test
  void anInputHasSeveralTasksWithFunctionsOfTheirOwn() {
    AtomicLong id = new AtomicLong();
    Pipeline numbers = in -> in.lines().map(line -> id.incrementAndGet()).write(TEXT);
    assertThat(InMemory.run(numbers, Map.of("job.task-state", "true"), Collections.nCopies(5, "")))
        .containsExactly(1L, 2L, 1L, 2L, 1L);
  }

  @Test
  void inputsArriveAsFromAReader() {
    Pipeline adds = in -> in.read(Words.class).filter(words -> words.all.add("x")).write(CSV);
    assertThatThrownBy(() -> InMemory.run(adds, List.of(new Words(new ArrayList<>()))))
        .isInstanceOf(UnsupportedOperationException.class);
    Pipeline prices = in -> in.read(Euros.class).map(Euros::price).write(CSV);
    assertThat(InMemory.run(prices, List.of(new Euros(250, null)))).containsExactly(2.5);
  }

  /** This module has no writer of Parquet; the test of the formats has the same cases with it. */
  @Test
  void valuesMustFitParquet() {
    for (OutputKind kind : List.of(PARQUET, DELTA)) {
      Pipeline cents = in -> in.read(Cents.class).write(kind);
      assertThatThrownBy(() -> InMemory.run(cents, List.of(new Cents(Optional.of(BigDecimal.TEN)))))
          .isInstanceOf(InvalidJobException.class)
          .hasMessageContaining("does not fit decimal(3, 2)");
      Pipeline events = in -> in.read(Event.class).write(kind);
      List<Event> rows = List.of(new Event(List.of(Instant.ofEpochSecond(-1, 1_999))));
      assertThatThrownBy(() -> InMemory.run(events, rows)).hasMessageContaining("has nanoseconds");
      assertThat(InMemory.run(events, Map.of("output.timestamps", "truncated"), rows))
          .containsExactly(new Event(List.of(Instant.ofEpochSecond(-1, 1_000))));
    }
  }

  @Test
  void aMapsKeysMayBeRecords() {
    Aggregate<String, Tallies> tallies =
        custom(
            new Tallies(Map.of()),
            (all, word) -> add(all, Map.of(new Words(List.of(word)), 1L)),
            (all, more) -> add(all, more.counts),
            all -> all);
    assertThat(InMemory.run(in -> in.lines().aggregate(tallies).write(CSV), List.of("b", "a", "b")))
        .containsExactly(
            new Tallies(Map.of(new Words(List.of("a")), 1L, new Words(List.of("b")), 2L)));
  }

  private static Tallies add(Tallies all, Map<Words, Long> more) {
    more.forEach((key, count) -> all.counts.merge(key, count, Long::sum));
    return all;
  }

  @Test
  void badRowsAreSkippedBeforeASortAndBeforeTheOutput() {
    Map<String, String> skip = Map.of("job.skip-bad-records", "true");
    List<String> lines = List.of("3", "x", "1", "2", "y", "0");
    Pipeline sorts = in -> in.lines().map(Long::valueOf).sort(ascending(n -> n)).write(TEXT);
    assertThat(InMemory.run(sorts, skip, lines)).containsExactly(0L, 1L, 2L, 3L);
    Pipeline maps = in -> in.lines().map(Long::valueOf).write(TEXT);
    assertThat(InMemory.run(maps, skip, lines)).containsExactly(3L, 1L, 2L, 0L);
    assertThatThrownBy(() -> InMemory.run(maps, lines)).isInstanceOf(NumberFormatException.class);
  }

  @Test
  void theLongestRecordLimitsRowsAndNotTheirBlocks() {
    Pipeline joins =
        in -> {
          Table<String> kept =
              in.lines()
                  .flatMap(String.class, line -> Collections.nCopies(20, line))
                  .sort(ascending(String::length));
          return kept.join(kept, line -> 1, line -> 1, (a, b) -> a)
              .join(in.lines().broadcast(), line -> 1, line -> 1, (a, b) -> a)
              .aggregate(count())
              .write(TEXT);
        };
    Map<String, String> small = Map.of("record.max-bytes", "1000");
    assertThat(InMemory.run(joins, small, List.of("x".repeat(99), "x".repeat(980))))
        .containsExactly(40L * 40 * 2);
    assertThatThrownBy(() -> InMemory.run(joins, small, List.of("x".repeat(1_001))))
        .hasMessageContaining("record.max-bytes");
  }
}
