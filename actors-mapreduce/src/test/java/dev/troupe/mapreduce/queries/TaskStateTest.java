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
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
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

  @Test
  void soIsACounterWhoseEffectFewRowsHide() {
    AtomicLong rows = new AtomicLong();
    long[] cell = {0};
    assertRefused(in -> in.lines().filter(w -> rows.incrementAndGet() <= 100).write(TEXT));
    assertRefused(in -> in.lines().filter(w -> ++cell[0] % 100 == 0).write(TEXT));
  }

  @Test
  void soIsOneBehindAShuffle() {
    Tally tally = new Tally();
    assertRefused(in -> in.lines().distinct().map(w -> tally.next()).write(TEXT));
    assertRefused(
        in ->
            in.lines()
                .groupBy(String::length)
                .inOrder(ascending(w -> w), Long.class, (key, all, out) -> out.accept(tally.next()))
                .write(TEXT));
  }

  static final class Tally implements Serializable {
    private static final long serialVersionUID = 1;
    long rows;

    long next() {
      return ++rows;
    }
  }

  @Test
  void chanceOrALargeValueBesideItHidesNothing() {
    Set<String> seen = new HashSet<>();
    Random random = new Random();
    byte[] large = new byte[2 << 20];
    Map<String, Double> drawn = new HashMap<>();
    assertRefused(in -> in.lines().map(w -> seen.add(w) + " " + random.nextLong()).write(TEXT));
    assertRefused(in -> in.lines().map(w -> seen.add(w) + " " + Math.random()).write(TEXT));
    assertRefused(in -> in.lines().filter(w -> seen.add(w + large[0])).write(TEXT));
    assertRefused(
        in -> in.lines().map(w -> drawn.computeIfAbsent(w, k -> Math.random())).write(TEXT));
  }

  static final class Statics {
    static final AtomicLong IDS = new AtomicLong();
    static final Set<String> SEEN = new HashSet<>();
    static final Map<String, Integer> NUMBERS = new HashMap<>();
    static final Map<String, UUID> ALIASES = new HashMap<>();
    static final Map<String, Integer> CACHE = new HashMap<>();
    static final Set<String> STOP_WORDS = new HashSet<>();
    static final ThreadLocal<StringBuilder> TEXTS = ThreadLocal.withInitial(StringBuilder::new);
    static long rows;
    static int longest;
    static boolean sawHeader;

    static boolean isNew(String word) {
      boolean known = SEEN.contains(word);
      SEEN.add(word);
      return !known;
    }

    static boolean isData() {
      boolean later = sawHeader;
      sawHeader = true;
      return later;
    }

    static int cachedLength(String word) {
      rows++;
      IDS.incrementAndGet();
      if (STOP_WORDS.isEmpty()) {
        STOP_WORDS.add("a");
      }
      if (CACHE.size() > 2) {
        CACHE.clear();
      }
      if (!CACHE.containsKey(word)) {
        TEXTS.get().setLength(0);
        CACHE.put(word, TEXTS.get().append(word).length());
      }
      return STOP_WORDS.contains(word) ? 0 : CACHE.get(word);
    }
  }

  @Test
  void norDoesAStaticField() {
    assertRefused(in -> in.lines().map(w -> Statics.rows++).write(TEXT));
    assertRefused(in -> in.lines().map(w -> Statics.IDS.incrementAndGet()).write(TEXT));
    assertRefused(in -> in.lines().filter(w -> Statics.SEEN.add(w)).write(TEXT));
    assertRefused(in -> in.lines().filter(Statics::isNew).write(TEXT));
    assertRefused(in -> in.lines().filter(w -> Statics.isData()).write(TEXT));
    assertRefused(
        in ->
            in.lines()
                .map(w -> Statics.NUMBERS.computeIfAbsent(w, k -> Statics.NUMBERS.size()))
                .write(TEXT));
    assertRefused(
        in ->
            in.lines()
                .map(w -> "" + Statics.ALIASES.computeIfAbsent(w, k -> UUID.randomUUID()))
                .write(TEXT));
    Pipeline greatest =
        in ->
            in.lines()
                .map(w -> Statics.longest = Math.max(Statics.longest, w.length()))
                .write(TEXT);
    assertThatThrownBy(() -> InMemory.run(greatest, List.of("a", "bb", "c", "d")))
        .hasMessageContaining("remembers earlier rows");
  }

  @Test
  void aCollectionThatAnotherFunctionFillsIsRefused() {
    Set<String> known = new HashSet<>();
    Pipeline looksUp =
        in ->
            in.lines()
                .map(
                    w -> {
                      known.add(w);
                      return w;
                    })
                .distinct()
                .filter(known::contains)
                .write(TEXT);
    assertThatThrownBy(() -> InMemory.run(looksUp, WORDS))
        .hasMessageContaining("reads the HashSet that the one at TaskStateTest.java:");
  }

  @Test
  void cachesAndFunctionsWithListsOfTheirOwnAreLeftInPeace() {
    assertThat(InMemory.run(in -> in.lines().map(Statics::cachedLength).write(TEXT), WORDS))
        .containsExactly(2, 0, 4, 3);
    Map<String, Integer> memo = new HashMap<>();
    List<String> none = new ArrayList<>();
    Pipeline caches =
        in ->
            in.lines()
                .filter(w -> !none.contains(w) && memo.computeIfAbsent(w, String::length) > 1)
                .groupBy(w -> 0)
                .inOrder(
                    ascending(w -> w),
                    Integer.class,
                    (key, all, out) -> {
                      List<String> own = new ArrayList<>(none);
                      for (String w : all) {
                        own.add(w);
                        out.accept(own.size() * memo.computeIfAbsent(w, String::length));
                      }
                    })
                .write(TEXT);
    assertThat(InMemory.run(caches, Collections.nCopies(20, "bb")))
        .isEqualTo(IntStream.rangeClosed(1, 20).mapToObj(n -> 2 * n).toList());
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
    Map<String, Integer> memo = new HashMap<>();
    Random random = new Random();
    Pipeline draws =
        in ->
            in.lines()
                .map(w -> memo.computeIfAbsent(w, String::length) * Math.random())
                .map(x -> memo.computeIfAbsent("", String::length) + x * random.nextInt())
                .write(TEXT);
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
