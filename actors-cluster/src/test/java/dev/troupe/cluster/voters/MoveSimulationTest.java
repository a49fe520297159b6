package dev.troupe.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** {@code -Dsim.seeds=N} plays more seeds, and {@code -Dsim.seed=S} begins with that one. */
class MoveSimulationTest {

  @Test
  void allFollowEachMoveAndNoSecondMemberTakesAName() {
    long first = Long.getLong("sim.seed", 1);
    int moves = 0;
    int refusals = 0;
    for (long seed = first; seed < first + Integer.getInteger("sim.seeds", 20); seed++) {
      try {
        MoveWorld.Counts counts = new MoveWorld(seed).run();
        moves += counts.moves();
        refusals += counts.refusals();
      } catch (AssertionError e) {
        throw new AssertionError("-Dsim.seed=" + seed + ": " + e.getMessage(), e);
      }
    }
    System.out.println(moves + " moves followed, " + refusals + " second members stopped");
    assertThat(moves + refusals).isPositive();
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
