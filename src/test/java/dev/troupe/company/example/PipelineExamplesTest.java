package dev.troupe.company.example;

import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.custom;
import static dev.troupe.mapreduce.pipeline.Aggregate.max;
import static dev.troupe.mapreduce.pipeline.Aggregate.mean;
import static dev.troupe.mapreduce.pipeline.Aggregate.ofPresent;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.example.CountWords.Word;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Query;
import dev.troupe.mapreduce.pipeline.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the snippets of the page on pipelines. */
@Tag("mapreduce")
class PipelineExamplesTest {
  record Visit(String user, long time, Optional<Integer> rating) {}

  record Rated(String user, long visits, Optional<Double> rating, long hours) {}

  record Pause(String user, long seconds) {}

  record Nth(String user, long time, long number) {}

  record Habit(String user, double median, List<Optional<Integer>> ratings) {}

  record Share(String user, double ofLatest) {}

  private static final List<Visit> VISITS =
      List.of(
          new Visit("a", 3_700, Optional.of(4)),
          new Visit("b", 5, Optional.empty()),
          new Visit("a", 100, Optional.of(1)));

  private static List<Object> run(Function<Table<Visit>, Table<?>> query) {
    Pipeline pipeline = in -> query.apply(in.read(Visit.class)).write(OutputKind.CSV);
    return InMemory.run(pipeline, VISITS);
  }

  private static Table<Share> shares(Table<Visit> visits) {
    var latest = visits.aggregate(max(Visit::time)).broadcast();
    return visits.crossJoin(latest, (v, last) -> new Share(v.user(), 1.0 * v.time() / last));
  }

  @Test
  void eachRowMeetsTheOneOfAnAggregate() {
    assertThat(run(PipelineExamplesTest::shares)).hasSize(3).contains(new Share("a", 1));
  }

  private static Table<Nth> numbered(Table<Visit> visits) {
    return visits
        .groupBy(Visit::user)
        .rowNumber(ascending(Visit::time), (v, number) -> new Nth(v.user(), v.time(), number));
  }

  @Test
  void visitsAreNumbered() {
    assertThat(run(PipelineExamplesTest::numbered))
        .containsExactlyInAnyOrder(
            new Nth("a", 100, 1), new Nth("a", 3_700, 2), new Nth("b", 5, 1));
  }

  private static Table<Nth> counted(Table<Visit> visits) {
    return visits
        .groupBy(Visit::user)
        .running(ascending(Visit::time), count(), (v, seen) -> new Nth(v.user(), v.time(), seen));
  }

  @Test
  void aRunningCountNumbersThemToo() {
    assertThat(run(PipelineExamplesTest::counted)).isEqualTo(run(PipelineExamplesTest::numbered));
  }

  static final class Habits extends Query {
    @Override
    public Output define(Inputs in) {
      var visits = in.read(Visit.class).distinct();
      var habits =
          visits
              .groupBy(Visit::user)
              .aggregate(
                  Habit.class, median(Visit::time), collect(Visit::rating, ascending(Visit::time)));
      var unrated = visits.filter(v -> v.rating().isEmpty());
      return outputs(Map.of("habits", habits.write(PARQUET), "unrated", unrated.write(CSV)));
    }
  }

  @Test
  void twoOutputsComeOfOneTable() {
    Map<String, List<Object>> outputs = InMemory.runAll(new Habits(), Map.of(), VISITS);

    assertThat(outputs.get("habits"))
        .containsExactlyInAnyOrder(
            new Habit("a", 1_900, List.of(Optional.of(1), Optional.of(4))),
            new Habit("b", 5, List.of(Optional.empty())));
    assertThat(outputs.get("unrated")).containsExactly(VISITS.get(1));
  }

  @Test
  void wordsAreCounted() {
    assertThat(InMemory.run(new CountWords(), List.of("to be", "", " be")))
        .containsExactlyInAnyOrder(new Word("to", 1), new Word("be", 2));
  }

  private static Table<Rated> rated(Table<Visit> visits) {
    Aggregate<Visit, Long> hours =
        custom(0L, (bits, v) -> bits | (1L << (v.time() / 3600 % 24)), (a, b) -> a | b, b -> b);
    return visits
        .groupBy(Visit::user)
        .aggregate(Rated.class, count(), ofPresent(Visit::rating, mean(r -> r)), hours);
  }

  @Test
  void aggregatesLeaveOutMissingValues() {
    assertThat(run(PipelineExamplesTest::rated))
        .containsExactlyInAnyOrder(
            new Rated("a", 2, Optional.of(2.5), 3), new Rated("b", 1, Optional.empty(), 1));
  }

  private static Table<Pause> pauses(Table<Visit> visits) {
    return visits
        .groupBy(Visit::user)
        .inOrder(
            ascending(Visit::time),
            Pause.class,
            (user, rows, out) -> {
              Visit last = null;
              for (Visit visit : rows) {
                out.accept(new Pause(user, last == null ? 0 : visit.time() - last.time()));
                last = visit;
              }
            });
  }

  @Test
  void aGroupComesInOrder() {
    assertThat(run(PipelineExamplesTest::pauses))
        .containsExactlyInAnyOrder(new Pause("a", 0), new Pause("a", 3_600), new Pause("b", 0));
  }
}
