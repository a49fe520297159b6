package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.mutant.MutantList;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mvn -Pmutants verify -pl actors-raft/sim -am}; see {@link MutantList} for its options. */
class MutantHunt {

  static final MutantList MISTAKES =
      new MutantList(Path.of("src/test/resources/mutants.txt"), Path.of(".."), MutantProbe.class);

  @Test
  void eachMistakeIsNoticed(@TempDir Path scratch) throws Exception {
    assertThat(MISTAKES.hunt(scratch)).isEmpty();
  }
}
