package dev.troupe.mapreduce;

import org.junit.jupiter.api.Test;

/**
 * Runs that have found something once. Each case has a mutant, which shows whether its seed still
 * reaches it; {@link RareCasesTest} has those whose seeds have stopped doing so.
 */
class FoundSeedsTest {

  /**
   * After a write of its journal had failed, an actor replayed its events onto the state that it
   * had before. So jobs were listed twice, and what was never written seemed to have happened.
   */
  @Test
  void anActorWhoseWriteHasFailedBeginsWithAnEmptyState() throws Exception {
    MapReduceSimulationTest.run(30);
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
