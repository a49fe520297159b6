package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class UserSimulationTest {
  static LongStream seeds() {
    return SimSeeds.upTo(2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theListSurvivesRacesAndFaults(long seed) {
    UserWorld.play(seed);
  }

  @Test
  void onlyAnUpgradedVoterServesWithoutAskingAnother() {
    assertThat(UserWorld.firstStartAlone("n1", true)).contains(UserList.NONE);
    assertThat(UserWorld.firstStartAlone("n1", false)).isEmpty();
    assertThat(UserWorld.firstStartAlone("w1", true)).isEmpty();
  }

  @Test
  @Tag("soak")
  void manySeeds() {
    SimSeeds.upTo(40).forEach(UserWorld::play);
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
