package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The hunt, which nobody runs each day, must not end at the first line that was changed. */
class MutantListTest {

  @Test
  void eachMistakeStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : MutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
