package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs that reach a case in which the judge or GFS once erred. Most of GFS' own are scripted
 * instead, in {@link FoundCasesTest}, and stand in {@code mutants.txt}. {@link JudgeCasesTest}
 * scripts more of the judge's.
 */
@Tag("slow")
class FoundSeedsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "RENAME_OF_A_DEAD_CLIENT, 8100000, true",
    "UNMOVED_CHUNK_LACKS_A_REPLICA, 4400854, false"
  })
  void aSeedReachesItsCaseAndPasses(RareCase wanted, long seed, boolean withStallsAndHoles) {
    Set<RareCase> reached = EnumSet.noneOf(RareCase.class);

    new GfsSimulation("run this test again").run(seed, withStallsAndHoles, reached::add);

    assertThat(reached)
        .as("the cases of seed %s; if a change has moved its run, find another seed", seed)
        .contains(wanted);
  }
}
