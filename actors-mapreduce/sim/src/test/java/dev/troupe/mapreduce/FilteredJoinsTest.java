package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.pipeline.join.FilteredJoin;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.testkit.sim.UsualFaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Joins with a filter of keys give, under faults, the bytes of those without one. {@code
 * -Dpipelines.seeds=N} and {@code -Dpipelines.from-seed=N} choose the seeds.
 */
class FilteredJoinsTest {
  private static final Duration FAULTS = Duration.ofSeconds(10);

  @TempDir Path disks;

  /** Its right table comes from an input and from an earlier stage. A left join follows. */
  public static final class Joins implements Pipeline {
    private static String key(String line) {
      return line.substring(0, line.indexOf(' '));
    }

    @Override
    public Output define(Inputs in) {
      Table<String> right = in.lines(1).union(in.lines(1).distinct());
      Table<String> inner = in.lines(0).join(right, Joins::key, Joins::key, (a, b) -> a + "," + b);
      return in.lines(0)
          .leftJoin(inner, Joins::key, Joins::key, (a, b) -> a + ";" + b.orElse(""))
          .write(OutputKind.TEXT);
    }
  }

  static LongStream seeds() {
    long from = Long.getLong("pipelines.from-seed", 1);
    return LongStream.range(from, from + Long.getLong("pipelines.seeds", 2));
  }

  private MapReduceWorld world(long seed) {
    String replay = "FilteredJoinsTest with -Dpipelines.seeds=1 -Dpipelines.from-seed=" + seed;
    MapReduceWorld world =
        new MapReduceWorld(seed, 3, List.of("owner"), disks, replay, MapReduceWorld.SHORT_TIMES);
    putLines(world, "/left", 300);
    putLines(world, "/right", 40);
    return world;
  }

  private static void putLines(MapReduceWorld world, String path, int count) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append(world.sim.random().nextInt(200)).append(' ').append(i).append('\n');
    }
    world.store.put(path, text.toString().getBytes(UTF_8));
  }

  private static JobStatus run(MapReduceWorld world, String filter) throws InterruptedException {
    String output = "/" + filter;
    Map<String, String> parameters =
        Map.of("job.join-filter", filter, "job.attempts", "100", "job.reducers", "2");
    String folder = JobPaths.folder("_temporary-" + filter);
    JobStatus ended =
        new ChainRun(
                new SimulatedSteps(world, output), List.of("/left", "/right"), folder, parameters)
            .toEnd(new Joins(), output);
    assertThat(ended.error()).isEmpty();
    return ended;
  }

  private static String parts(MapReduceWorld world, String output) {
    return world.store.below(output).values().stream()
        .map(bytes -> new String(bytes, UTF_8))
        .collect(Collectors.joining("\f"));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void faultsChangeNoByte(long seed) throws InterruptedException {
    try (MapReduceWorld world = world(seed)) {
      run(world, "never");
      UsualFaults faults = UsualFaults.begin(world.sim);
      world.sim.schedule(FAULTS, faults::stop);

      assertThat(run(world, "always").counters().get(FilteredJoin.DROPPED)).isBetween(200L, 299L);
      assertThat(parts(world, "/always")).contains(",").isEqualTo(parts(world, "/never"));
    }
  }
}
