package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Lines of the list must be found in the sources, also when nobody hunts. */
class MutantListTest {

  @Test
  void eachMistakeStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
