package dev.troupe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ZooKeeperSimulationTest {
  static final ZooKeeperSimulation SIMULATION =
      new ZooKeeperSimulation("./troupe sim zookeeper --seed {seed}[ --keep {keep}]");

  @Test
  void runsHoldWhateverGoesWrongAndReachEveryCase() {
    Counts all =
        LongStream.concat(LongStream.rangeClosed(1, 4), SimSeeds.upTo(4))
            .distinct()
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .hasSizeGreaterThan(Reached.values().length)
        .allSatisfy((name, count) -> assertThat(count).as(name).isPositive());
  }

  @Test
  void theSameSeedIsTheSameRun() {
    assertThat(SIMULATION.run(3)).isEqualTo(SIMULATION.run(3));
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    assertThat(MutantHunt.MISTAKES.read()).hasSizeGreaterThanOrEqualTo(15);
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }

  @Test
  void aReadJustBeforeTheConnectionBreaksRenewsTheSession() {
    assertThat(SIMULATION.run(28).answered()).isPositive();
  }

  @Test
  void aWaiterThatClosesItsSessionTakesNoLateListingForAGrant() {
    assertThat(SIMULATION.run(885518448).answered()).isPositive();
  }

  @Test
  void entriesThatALeaderCouldNotCommitDoNotHideAnOutage() {
    assertThat(SIMULATION.run(163).answered()).isPositive();
  }

  @Test
  void noSessionEndsWhileALeaderKeepsItsTermAndCannotCommit() {
    assertThat(SIMULATION.run(2600999).answered()).isPositive();
    assertThat(SIMULATION.run(46).answered()).isPositive();
  }
}
