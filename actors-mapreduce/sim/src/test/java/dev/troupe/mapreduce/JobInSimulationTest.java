package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.Counters;
import dev.troupe.testkit.sim.SimSeeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A job on three simulated nodes that are well. */
class JobInSimulationTest {

  private static final String REPLAY =
      "mvn -o test -pl actors-mapreduce/sim -am -Dsurefire.failIfNoSpecifiedTests=false "
          + "-Dtest=JobInSimulationTest -Dsim.seed={seed}";

  @TempDir Path folder;

  static LongStream seeds() {
    return SimSeeds.upTo(5);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void runsEachTaskOnceWhenAllIsWell(long seed) {
    Path disks = folder.resolve("disks");
    try (MapReduceWorld world =
        new MapReduceWorld(seed, 3, List.of("owner"), disks, REPLAY, MapReduceWorld.SHORT_TIMES)) {
      JobJudge judge = new JobJudge(world.store, world.sim);
      Owners owners = new Owners(world.sim, judge);
      PlannedJob job =
          PlannedJob.draw(
              "job", JobKind.PLACES, 1, world.store, world.scratch("job"), world.sim.random());
      judge.expect(job);
      owners.want(job, world.sim.node("owner"));
      world.sim.every(Duration.ofMillis(100), owners::check);
      world.sim.runUntil("the job ends", owners::areDone, Duration.ofMinutes(1));

      JobStatus end = judge.end("job");
      assertThat(end.error()).isEmpty();
      assertThat(end.phase()).isEqualTo(JobPhase.DONE);
      assertThat(world.ran)
          .hasSize(end.maps().total() + end.reduces().total())
          .doesNotHaveDuplicates();
      assertThat(end.counters().get(Counters.MAP_INPUT_RECORDS))
          .isEqualTo(job.expected().counters().get(Counters.MAP_INPUT_RECORDS));
    }
  }
}
