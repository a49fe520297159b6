package dev.troupe.gfs;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs that have found something once; those of 1, 5 and 6 are played by {@link GfsSimulationTest}.
 */
class FoundSeedsTest {

  /**
   * A draft's renewal that came after its publication was refused, and the writer was told that
   * nothing was written although the file was there.
   */
  @ParameterizedTest
  @ValueSource(longs = {12, 14})
  void aPublishedFileIsNoLostDraft(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /**
   * A chunk of records that was full by now was read from a replica that had been left behind:
   * acknowledged records were missing.
   */
  @ParameterizedTest
  @ValueSource(longs = 15)
  void fullChunksOfRecordsAreReadWhole(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /** A copy that took long replaced a replica that had gone on meanwhile, and was the only one. */
  @ParameterizedTest
  @ValueSource(longs = 38)
  void aLateCopyDoesNotReplaceANewerReplica(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /** A chunk went on with one replica while the others could not follow, and that one rotted. */
  @ParameterizedTest
  @ValueSource(longs = 24)
  void goodReplicasThatAreAwayDoNotGetStaleForNothing(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /**
   * The answer to a copy that the master had given up was lost, and the replica stayed for ever.
   */
  @ParameterizedTest
  @ValueSource(longs = {59, 70175})
  void aReplicaThatTheMasterHasMissedIsCollected(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /**
   * Late registrations made the master forget two good replicas, and it went on with a torn one.
   */
  @ParameterizedTest
  @ValueSource(longs = 70302)
  void aLateRegistrationHidesNoReplica(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /** More replicas than a chunk should have stayed for ever. */
  @ParameterizedTest
  @ValueSource(longs = 20)
  void aChunkHasNoMoreReplicasThanItShould(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /** The master did not know the version of a damaged replica, which was never deleted then. */
  @ParameterizedTest
  @ValueSource(longs = {1001, 2003})
  void aDamagedReplicaOfUnknownVersionIsCollected(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /**
   * A copy found damage that nobody had noticed, and the version went on with the damaged replica
   * alone: good ones that were away just then counted as stale.
   */
  @ParameterizedTest
  @ValueSource(longs = {1034, 2016, 2025})
  void aCopyThatFindsDamageBlamesItsSource(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  /**
   * One error at its start must not keep the last good replica away until a torn one goes on alone.
   */
  @ParameterizedTest
  @ValueSource(longs = 90103)
  void aChunkServerSoonReadsItsFolderAgain(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 120138)
  void theJudgeAllowsForTheLateRenameOfADeadClient(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 120286)
  void aLateOrderMakesNoEmptyReplicaOnANewDisk(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = 2600752)
  void aReplicaThatLooksWholeButIsShorterThanItsFileIsReplaced(long seed) throws Exception {
    GfsSimulationTest.run(seed);
  }
}
