package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs that reach a case in which the judge or GFS once erred. Most of GFS' own are scripted
 * instead, in {@link FoundCasesTest}, and stand in {@code mutants.txt}.
 */
@Tag("slow")
class FoundSeedsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "VERSION_HIDDEN_BY_A_HOLE, 11000116, true",
    "LATE_ORDER_TO_COPY_REFUSED, 8100002, true",
    "RENAME_OF_A_DEAD_CLIENT, 8100000, true",
    "UNMOVED_CHUNK_LACKS_A_REPLICA, 4400854, false",
    "OTHER_REPLICA_ON_A_DEAD_DISK, 3701904, false"
  })
  void aSeedReachesItsCaseAndPasses(RareCase wanted, long seed, boolean withStallsAndHoles) {
    Set<RareCase> reached = EnumSet.noneOf(RareCase.class);

    new GfsSimulation("run this test again").run(seed, withStallsAndHoles, reached::add);

    assertThat(reached)
        .as("the cases of seed %s; if a change has moved its run, find another seed", seed)
        .contains(wanted);
  }

  /** These runs once misled the judge. They miss that case today, so each needs a better seed. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a hole that the journal will fill, 6100280, true",
    "heartbeats that were lost before a check, 11000694, false",
    "a bad sector in a file that is being deleted, 3700026, false",
    "another replica on a disk that is not taken back yet, 4700809, false",
    "a chunk whose only append was interrupted, 4700900, false"
  })
  void aSeedThatMissesItsCasePasses(String missed, long seed, boolean withStallsAndHoles) {
    assertThatCode(
            () ->
                new GfsSimulation("run this test again").run(seed, withStallsAndHoles, rare -> {}))
        .as(missed)
        .doesNotThrowAnyException();
  }
}
