package dev.troupe.tx.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.shards.QueueSimulationTest;
import dev.troupe.testkit.mutant.MutantList;
import dev.troupe.testkit.mutant.Probe;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mvn -Pmutants verify -pl actors-2pc/sim -am}; {@link MutantList} has the options. */
class MutantHunt {
  static final MutantList MISTAKES =
      new MutantList(Path.of("src/test/resources/mutants.txt"), Path.of("../.."), MutantHunt.class);

  @Test
  void eachMistakeIsNoticed(@TempDir Path scratch) throws Exception {
    assertThat(MISTAKES.hunt(scratch)).isEmpty();
  }

  /** In the JVM of one mutant. The scripted tests get what the seeds have missed. */
  public static void main(String[] args) {
    for (long seed = 1; seed <= Integer.parseInt(args[0]); seed++) {
      Probe.simulate("./troupe sim tx", seed, TxSimulationTest.SIMULATION::run);
      Probe.simulate("QueueSimulationTest", seed, QueueSimulationTest::run);
    }
    Probe.tests("dev.troupe.tx", ".*SimulationTest");
    Probe.tests("dev.troupe.shards", ".*SimulationTest");
    Probe.survived();
  }
}
