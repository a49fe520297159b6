package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs of {@code ./troupe sim gfs} in which small files share chunks. */
class PackSimulationTest {

  private static final int SEEDS = 1;

  private static final Queue<Counts> EXERCISED = new ConcurrentLinkedQueue<>();

  static LongStream seeds() {
    return SimSeeds.upTo(SEEDS).map(seed -> SimPackers.FIRST_SEED + seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void filesHoldWhateverGoesWrong(long seed) {
    EXERCISED.add(new GfsSimulation("./troupe sim gfs --seed {seed}").run(seed).exercised());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void objectsHoldWhateverGoesWrong(long seed) {
    assertThat(new ObjectSimulation("./troupe sim gfs --objects --seed {seed}").run(seed).calls())
        .isPositive();
  }

  /** The faults once took the only replica of a version that a hole in its log had hidden. */
  @ParameterizedTest
  @ValueSource(longs = {84_100_112, 84_100_320})
  @Tag("slow")
  void theFaultsSpareAReplicaWhoseVersionIsHidden(long seed) {
    assertThat(new GfsSimulation("./troupe sim gfs --seed {seed}").run(seed).calls()).isPositive();
  }

  @AfterAll
  static void packsWereWrittenLeftAndCompacted() {
    assumeTrue(EXERCISED.size() >= SEEDS, "no run of files has passed");
    Map<String, Long> all = EXERCISED.stream().reduce(Counts.NONE, Counts::plus).byName();
    assertThat(List.of("files packed", "files unpacked", "packs compacted"))
        .allSatisfy(what -> assertThat(all.get(what)).as(what).isPositive());
  }
}
