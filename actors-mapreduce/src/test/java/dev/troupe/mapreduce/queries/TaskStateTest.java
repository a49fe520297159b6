package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.custom;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Shows that a function may keep a cache, but no rows where runners divide them differently. */
class TaskStateTest {
  private static final List<String> WORDS = List.of("bb", "a", "dddd", "ccc");

  record Lengths(List<Integer> all) {}

  static final class Previous implements Pipeline {
    private String last = "";

    private String swap(String word) {
      String before = last;
      last = word;
      return before;
    }

    @Override
    public Output define(Inputs in) {
      return in.lines().map(this::swap).write(TEXT);
    }
  }

  @Test
  void aFunctionThatRemembersRowsIsRefused() {
    Map<String, Integer> seen = new HashMap<>();
    Set<String> set = new HashSet<>();
    AtomicLong id = new AtomicLong();
    assertRefused(in -> in.lines().filter(w -> seen.putIfAbsent(w, 1) == null).write(TEXT));
    assertRefused(in -> in.lines().map(w -> seen.merge("", w.length(), Math::max)).write(TEXT));
    assertRefused(in -> in.lines().map(w -> seen.computeIfAbsent(w, k -> seen.size())).write(TEXT));
    assertRefused(in -> in.lines().filter(set::add).write(TEXT));
    assertRefused(in -> in.lines().sort(ascending(w -> w)).map(w -> id.addAndGet(1)).write(TEXT));
    assertRefused(new Previous());
  }

  private static void assertRefused(Pipeline pipeline) {
    assertThatThrownBy(() -> InMemory.run(pipeline, Map.of("job.skip-bad-records", "true"), WORDS))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageStartingWith("TaskStateTest.java:")
        .hasMessageContaining("remembers earlier rows");
  }

  @Test
  void oneTaskMayNumberItsRows() {
    AtomicLong rank = new AtomicLong();
    Pipeline ranks =
        in -> in.lines().top(2, ascending(w -> w)).map(w -> rank.addAndGet(1) + w).write(TEXT);
    assertThat(InMemory.run(ranks, WORDS)).containsExactly("1a", "2bb");
  }

  @Test
  void buffersOfAnySizeAndChanceAreLeftInPeace() {
    StringBuilder text = new StringBuilder();
    for (int times : List.of(1, 1 << 20)) {
      Pipeline reuses =
          in ->
              in.lines()
                  .map(w -> text.replace(0, text.length(), w.repeat(times)).length() / times)
                  .write(TEXT);
      assertThat(InMemory.run(reuses, WORDS)).containsExactly(2, 1, 4, 3);
    }
    Map<String, Double> drawn = new HashMap<>();
    Pipeline draws =
        in -> in.lines().map(w -> drawn.computeIfAbsent(w, k -> Math.random())).write(TEXT);
    assertThat(InMemory.run(draws, WORDS)).hasSize(4);
  }

  @Test
  void theCheckAddsNoRowToTheStateOfAnAggregate() {
    Map<String, Integer> memo = new HashMap<>();
    Aggregate<String, Integer> rows =
        custom(
            new Lengths(List.of()),
            (state, word) -> {
              state.all.add(memo.computeIfAbsent(word, String::length));
              return state;
            },
            (state, more) -> {
              state.all.addAll(more.all);
              return state;
            },
            state -> state.all.size());
    assertThat(InMemory.run(in -> in.lines().aggregate(rows).write(TEXT), WORDS))
        .containsExactly(4);
  }
}
