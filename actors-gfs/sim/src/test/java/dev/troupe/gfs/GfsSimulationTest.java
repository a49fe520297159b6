package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.net.sim.HoldingNetwork;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code ./troupe sim gfs} plays, with a few seeds at each build. */
class GfsSimulationTest {

  private static final int SEEDS = 3;
  private static final Queue<Counts> EXERCISED = new ConcurrentLinkedQueue<>();

  static LongStream seeds() {
    return SimSeeds.upTo(SEEDS);
  }

  static CountedReport run(long seed) throws Exception {
    return new GfsSimulation("./troupe sim gfs --seed {seed}[ --keep {keep}]")
        .runAndShrink(seed, 100, Duration.ofMinutes(1), () -> {});
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRunHoldsWhateverGoesWrong(long seed) throws Exception {
    CountedReport report = run(seed);
    assertThat(report.faults()).isGreaterThan(20);
    assertThat(report.calls()).isGreaterThan(200);
    assertThat(report.answered()).isGreaterThan(report.calls() / 2);
    EXERCISED.add(report.exercised());
  }

  /** A run in which some part had nothing to do says nothing of it. */
  @AfterAll
  static void allPartsHadSomethingToDo() {
    assumeTrue(seeds().count() >= SEEDS, "a few seeds alone need not reach everything");
    assertThat(EXERCISED).as("runs without a failure").hasSizeGreaterThanOrEqualTo(SEEDS);
    Counts all = EXERCISED.stream().reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName()).allSatisfy((what, count) -> assertThat(count).as(what).isPositive());
  }

  @Test
  void aRunHoldsWhileHeartbeatsWaitForTheBeat() throws Exception {
    assertThat(run(HoldingNetwork.FIRST_SEED + 1).calls()).isGreaterThan(200);
  }
}
