package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.migration.StageVersion;
import dev.troupe.mapreduce.pipeline.Fn;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shows that each row is drawn once, however many tasks and branches a pipeline has. */
class ChanceTest {
  record Drawn(String line, long id) {}

  private static final List<String> LINES =
      IntStream.range(0, 300).mapToObj(String::valueOf).toList();

  private static final Random UNSEEDED = new Random();
  private static final Random SEEDED = new Random(1);
  private static final String RUN = UUID.randomUUID().toString();

  /** Draws in the map tasks of two inputs, and in the reduce tasks of two stages. */
  private static Pipeline ids(RandomGenerator random) {
    return in -> {
      Table<Long> first = in.lines().map(line -> random.nextLong());
      Table<Long> second = in.lines().distinct().map(line -> random.nextLong());
      Table<Long> third = in.lines().distinct().map(line -> random.nextLong());
      return first.union(second).union(third).write(TEXT);
    };
  }

  @Test
  void eachTaskHasASeedOfItsOwnThatARepeatKeeps() throws Exception {
    for (Supplier<RandomGenerator> seeded :
        List.<Supplier<RandomGenerator>>of(
            () -> new Random(7),
            () -> new SplittableRandom(7),
            () -> RandomGeneratorFactory.of("L64X128MixRandom").create(7))) {
      List<Object> ids = InMemory.run(ids(seeded.get()), LINES, LINES);
      assertThat(ids).hasSize(1_200).doesNotHaveDuplicates();
      assertThat(InMemory.run(ids(seeded.get()), LINES, LINES)).isEqualTo(ids);
    }
    SecureRandom used = SecureRandom.getInstance("SHA1PRNG");
    used.setSeed(1);
    assertThat(InMemory.run(ids(used), LINES)).doesNotHaveDuplicates();
  }

  @Test
  void aTableThatIsUsedTwiceHasTheSameRowsInBoth() {
    Random random = new Random();
    for (Fn<String, Drawn> draw :
        List.<Fn<String, Drawn>>of(
            line -> new Drawn(line, random.nextLong()),
            line -> new Drawn(line, (long) (Math.random() * 1e9)),
            line -> new Drawn(line, UUID.randomUUID().getLeastSignificantBits()),
            line -> new Drawn(line, ThreadLocalRandom.current().nextLong()),
            line -> new Drawn(line, UNSEEDED.nextLong()),
            line -> new Drawn(line, System.nanoTime() / 1_000))) {
      for (boolean afterShuffle : List.of(false, true)) {
        Pipeline halves =
            in -> {
              Table<Drawn> all = (afterShuffle ? in.lines().distinct() : in.lines()).map(draw);
              return all.filter(row -> row.id % 2 == 0)
                  .union(all.filter(row -> row.id % 2 != 0))
                  .map(Drawn::line)
                  .write(TEXT);
            };
        assertThat(InMemory.run(halves, LINES)).containsExactlyInAnyOrderElementsOf(LINES);
      }
    }
  }

  private static List<String> stages(Pipeline pipeline) {
    return Inputs.plan(pipeline, 1, new Parameters(Map.of())).plan().stages().stream()
        .map(Stage::describe)
        .map(name -> name.split(" ", 2)[0])
        .toList();
  }

  @Test
  void rowsThatARepeatWouldChangeAreStoredBeforeAShuffle() {
    Random random = new Random();
    Pipeline buckets =
        in ->
            in.lines()
                .map(line -> (int) (Math.random() * 9))
                .groupBy(bucket -> bucket)
                .aggregate(count(), (bucket, rows) -> rows)
                .write(TEXT);
    assertThat(stages(buckets)).containsExactly("map", "aggregate");
    assertThat(InMemory.run(buckets, LINES).stream().mapToLong(Long.class::cast).sum())
        .isEqualTo(300);
    assertThat(InMemory.run(buckets, List.of())).isEmpty();
    assertThat(stages(in -> in.lines().map(line -> random.nextInt()).distinct().write(TEXT)))
        .containsExactly("distinct");
    assertThat(stages(in -> in.lines().filter(line -> Math.random() < 0.5).distinct().write(TEXT)))
        .containsExactly("distinct");
    assertThat(stages(in -> in.lines().map(line -> Instant.now()).write(TEXT)))
        .containsExactly("map");
  }

  @Test
  void whatAnOlderWorkerCannotRunNeedsTheClusterVersion() {
    Random random = new Random();
    SplittableRandom newer = new SplittableRandom();
    assertThat(versionOf(in -> in.lines().map(line -> random.nextInt()).distinct().write(TEXT)))
        .isEmpty();
    for (Pipeline pipeline :
        List.<Pipeline>of(
            in -> in.lines().map(line -> newer.nextInt()).write(TEXT),
            in -> in.lines().map(line -> Math.random()).distinct().write(TEXT),
            in ->
                in.lines()
                    .groupBy(line -> 0)
                    .lag(ascending(line -> line), (a, b) -> a)
                    .write(TEXT))) {
      JobSpec stage =
          JobBuilder.describe(
              new WordCount(), List.of("/in"), "/out", versionOf(pipeline), Optional.empty());
      assertThat(StageVersion.refusal(stage, 6)).isPresent();
      assertThat(StageVersion.refusal(stage, 7)).isEmpty();
    }
  }

  private static Map<String, String> versionOf(Pipeline pipeline) {
    return StageVersion.mark(Inputs.plan(pipeline, 1, new Parameters(Map.of())).plan());
  }

  @Test
  void whatCannotBeStoredOrSeededIsRefused() {
    assertThatThrownBy(
            () -> stages(in -> in.lines().sort(ascending(line -> Math.random())).write(TEXT)))
        .hasMessageContaining("the key comes from chance");
    assertThatThrownBy(() -> stages(in -> in.lines().map(line -> SEEDED.nextLong()).write(TEXT)))
        .hasMessageContaining("the same numbers from the static field SEEDED");
    assertThatThrownBy(() -> stages(in -> in.lines().map(line -> line + RUN).write(TEXT)))
        .hasMessageContaining("another value for the static field RUN");
    Pipeline erased =
        in -> {
          Table<List<Double>> all = in.lines().map(line -> List.of(Math.random()));
          return all.union(all).map(List::size).write(TEXT);
        };
    assertThatThrownBy(() -> stages(erased)).hasMessageContaining("put them into a record");
    Random random = new Random();
    assertThat(
            InMemory.run(
                in -> in.lines().sort(ascending(line -> random.nextLong())).write(TEXT), LINES))
        .containsExactlyInAnyOrderElementsOf(LINES);
  }
}
