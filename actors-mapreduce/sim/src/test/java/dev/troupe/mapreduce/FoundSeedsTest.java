package dev.troupe.mapreduce;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that have found something once. */
class FoundSeedsTest {

  /**
   * Output of finished map tasks was lost when all reduce tasks had it already. So the tasks did
   * not run again, but what they had counted was missing from the job's counters.
   */
  @ParameterizedTest
  @ValueSource(longs = {3, 11, 13, 21, 26, 32, 37})
  void whatLostMapTasksHaveCountedStaysTheJobs(long seed) throws Exception {
    MapReduceSimulationTest.run(seed);
  }

  /**
   * After a write of its journal had failed, an actor replayed its events onto the state that it
   * had before. So jobs were listed twice, and what was never written seemed to have happened.
   */
  @ParameterizedTest
  @ValueSource(longs = {9, 30})
  void anActorWhoseWriteHasFailedBeginsWithAnEmptyState(long seed) throws Exception {
    MapReduceSimulationTest.run(seed);
  }

  /**
   * A job's end was in the journal though the write had failed. Its coordinator began again without
   * its timer, and told nobody that the job was over.
   */
  @Test
  void aCoordinatorWhoseWriteHasFailedStillTellsTheEnd() throws Exception {
    MapReduceSimulationTest.run(213);
  }

  /** A restarted client counted its requests anew, and took a late answer about another job. */
  @Test
  void aClientTakesNoAnswerToItsEarlierLife() throws Exception {
    MapReduceSimulationTest.run(70220);
  }

  /**
   * After a power failure a worker offered output of a map task that no journal knew as finished.
   * All reduce tasks took it, and the job ended without that task's counts.
   */
  @Test
  void aJobWaitsForAMapTaskThatOnlyItsReducersHaveSeen() throws Exception {
    MapReduceSimulationTest.run(3300052);
  }

  /**
   * After a failed write, the registry started a coordinator for a command that had waited, forgot
   * it, and started another. Both wrote to one journal, which no later job could then replay.
   */
  @Test
  void aRestartedRegistryStartsEachCoordinatorOnce() throws Exception {
    MapReduceSimulationTest.run(3300338);
  }
}
