package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.MutantList;
import dev.troupe.testkit.mutant.Probe;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code mvn -Pmutants verify -pl actors-frangipani/sim -am}; {@link MutantList} has the options.
 */
class MutantHunt {
  static final MutantList MISTAKES =
      new MutantList(
          Path.of("src/test/resources/mutants.txt"),
          Path.of("../src/main/java/dev/troupe/frangipani"),
          MutantHunt.class);

  @Test
  void eachMistakeIsNoticed(@TempDir Path scratch) throws Exception {
    assertThat(MISTAKES.hunt(scratch)).isEmpty();
  }

  /** In the JVM of one mutant. The seeds have to find it, or else a rare case of a reclaim. */
  public static void main(String[] args) {
    for (long seed = 1; seed <= Integer.parseInt(args[0]); seed++) {
      Probe.simulate("./troupe sim frangipani", seed, FrangipaniSimulationTest.SIMULATION::run);
    }
    Probe.tests("dev.troupe.frangipani", "(?!.*ReclaimTest).*");
    Probe.survived();
  }
}
