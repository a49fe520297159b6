package dev.troupe.testkit.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MutantListTest {

  /** Fails each seed from the one that a mutant names. */
  static final class SeedProbe {
    public static void main(String[] args) {
      for (long seed = 1; seed <= 5; seed++) {
        Probe.simulate("play", seed, played -> assertThat(played).isLessThan(firstBadSeed()));
      }
      Probe.survived();
    }

    private static long firstBadSeed() throws ReflectiveOperationException {
      try {
        return Class.forName("Subject").getField("BAD").getLong(null);
      } catch (ClassNotFoundException noMutant) {
        return Long.MAX_VALUE;
      }
    }
  }

  /** Fails with a mistake and without. */
  static final class RottenProbe {
    public static void main(String[] args) {
      Probe.simulate("play", 4, played -> assertThat(played).isZero());
      Probe.survived();
    }
  }

  @Test
  void aSampleIsRefusedIfItsWitnessFailsWithoutAMistake(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("Subject.java"), "class Subject { long bad = 9; }");
    Path list =
        Files.writeString(
            folder.resolve("mutants.txt"), "# any\nSubject.java\n- 9\n+ 2\n! play@4\n");

    assertThatThrownBy(() -> new MutantList(list, folder, RottenProbe.class).huntSample(folder, 1))
        .hasMessageStartingWith("without a mistake: CAUGHT by play | 4");
  }

  @Test
  void aSeedDrawsTheSameFourOfThoseWithWitnesses() {
    List<Mutant> all =
        "abcdefgh"
            .chars()
            .mapToObj(name -> new Mutant(Character.toString(name), Path.of(""), "", ""))
            .toList();
    Set<String> known = Set.of("a", "b", "c", "d", "e", "f");

    assertThat(MutantList.sample(all, known, 1))
        .hasSize(2)
        .allMatch(mutant -> known.contains(mutant.name()))
        .isEqualTo(MutantList.sample(all, known, 1))
        .isNotEqualTo(MutantList.sample(all, known, 2));
  }

  @Test
  void witnessesAreTriedFirstButAcquitNobody(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("Subject.java"), "public class Subject { public static long BAD = 9; }");
    String entry = "# %s\nSubject.java\n- 9\n+ %s\n! play@%s\n\n";
    Path list =
        Files.writeString(
            folder.resolve("mutants.txt"),
            entry.formatted("known", 2, 4)
                + entry.formatted("moved", 3, 1)
                + entry.formatted("harmless", 8, 1));

    assertThat(new MutantList(list, folder, SeedProbe.class).hunt(folder))
        .containsExactly("harmless: SURVIVED");
    assertThat(Files.readAllLines(Path.of("target", "mutants.md")))
        .contains("| known | `play` | 4 |", "| moved | `play` | 3 |");
  }
}
