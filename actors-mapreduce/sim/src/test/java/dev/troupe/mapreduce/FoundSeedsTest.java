package dev.troupe.mapreduce;

import org.junit.jupiter.api.Test;

/** Runs that have found something once. {@link RareCasesTest} has the scripted cases. */
class FoundSeedsTest {

  @Test
  void aPauseOfTheCoordinatorIsNoLackOfRoom() throws Exception {
    MapReduceSimulationTest.run(6100178);
  }
}
