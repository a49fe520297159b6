package dev.troupe.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.MutantList;
import dev.troupe.testkit.mutant.Probe;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mvn -Pmutants verify -pl actors-cluster -am}; {@link MutantList} has the options. */
class MutantHunt {
  static final MutantList MISTAKES =
      new MutantList(
          Path.of("src/test/resources/mutants.txt"),
          Path.of("src/main/java/dev/troupe/cluster/voters"),
          MutantHunt.class);

  @Test
  void eachMistakeIsNoticed(@TempDir Path scratch) throws Exception {
    assertThat(MISTAKES.hunt(scratch)).isEmpty();
  }

  /** In the JVM of one mutant: so many seeds, then the single cases. */
  public static void main(String[] args) {
    for (long seed = 1; seed <= Integer.parseInt(args[0]); seed++) {
      Probe.simulate("MoveSimulationTest", seed, one -> new MoveWorld(one).run());
    }
    Probe.tests("dev.troupe.cluster.voters", "(?!.*ClaimRulesTest).*");
    Probe.survived();
  }
}
