package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.Mutant;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class VfsSimulationTest {
  static final VfsSimulation SIMULATION =
      new VfsSimulation("./troupe sim frangipani --mounts --seed {seed}[ --keep {keep}]");

  @Test
  void kernelsStayCoherentAndLocksExcludeThroughFaults() {
    Counts all =
        LongStream.concat(SimSeeds.upTo(4), LongStream.rangeClosed(1, 4))
            .distinct()
            .mapToObj(seed -> SIMULATION.run(seed).exercised())
            .reduce(Counts.NONE, Counts::plus);
    assertThat(all.byName())
        .containsKeys(
            "attributes invalidated",
            "stale names held back",
            "pages recalled",
            "second writers refused",
            "waits granted",
            "waits interrupted",
            "open files lost",
            "logs recovered");
  }

  @Test
  void eachMutantStillHasItsPlaceInTheSources() throws IOException {
    for (Mutant mutant : VfsMutantHunt.MISTAKES.read()) {
      assertThat(mutant.source()).contains(mutant.instead());
    }
  }
}
