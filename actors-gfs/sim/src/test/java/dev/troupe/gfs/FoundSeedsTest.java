package dev.troupe.gfs;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs that have found a mistake of the judge. What runs have found in GFS itself is scripted, most
 * of it in {@link FoundCasesTest}, and stands in {@code mutants.txt}.
 */
@Tag("slow")
class FoundSeedsTest {
  private static void run(long seed) {
    new GfsSimulation("run this test again").run(seed, false);
  }

  @ParameterizedTest
  @ValueSource(longs = 6100280)
  void theJudgeAllowsForAHoleThatTheJournalWillFill(long seed) {
    new GfsSimulation("run this test again").run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 11000116)
  void theJudgeKnowsTheVersionOfAShortenedLogThatHasAHole(long seed) {
    run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 11000694)
  void theJudgeBlamesNoCheckForAChunkserverWhoseHeartbeatsWereLost(long seed) {
    run(seed);
  }

  /** A mistake of GFS itself, which {@link LateCopyTest} has in scripts. */
  @ParameterizedTest
  @ValueSource(longs = 11000704)
  void aLateOrderToCopyCutsNoAcknowledgedRecordOff(long seed) {
    run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 120138)
  void theJudgeAllowsForTheLateRenameOfADeadClient(long seed) throws Exception {
    run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 3700026)
  void noSectorGoesBadInAFileThatIsJustBeingDeleted(long seed) throws Exception {
    run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 4400854)
  void theJudgeDemandsNoMoveOfAChunkThatLacksAReplica(long seed) throws Exception {
    run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 3701904)
  void noLogIsShortenedWhoseOnlyOtherReplicaIsOnADeadDisk(long seed) throws Exception {
    run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 4700809)
  void noLogIsShortenedWhoseOnlyOtherReplicaIsOnADiskThatIsNotTakenBackYet(long seed)
      throws Exception {
    run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 4700900)
  void theJudgeDemandsNoMoveOfAChunkWhoseOnlyAppendWasInterrupted(long seed) throws Exception {
    run(seed);
  }
}
