package dev.troupe.company.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.ProjectFiles;
import dev.troupe.testkit.mutant.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Few mutants are hunted in one run of CI, so this keeps the others from rotting unseen. */
@Tag("structure")
class MutantListsTest {
  private static final Pattern HUNT =
      Pattern.compile("new MutantList\\(\\s*Path.of\\(\"(.*?)\"\\),\\s*Path.of\\(\"(.*?)\"\\)");

  /** A list of mutants, and the folder of the sources that it names. */
  private record Hunt(String module, Path list, Path sources) {}

  private static List<TestSource> sources;
  private static List<Hunt> hunts;

  @BeforeAll
  static void read() throws IOException {
    sources = TestSource.all();
    hunts =
        sources.stream()
            .filter(source -> source.simpleName().endsWith("Hunt"))
            .flatMap(
                source -> {
                  Path module = ProjectFiles.ROOT.resolve(source.module());
                  return HUNT.matcher(source.code())
                      .results()
                      .map(
                          it ->
                              new Hunt(
                                  source.module(),
                                  module.resolve(it.group(1)),
                                  module.resolve(it.group(2))));
                })
            .toList();
  }

  @Test
  void eachListIsHunted() throws IOException {
    assertThat(ProjectFiles.all())
        .filteredOn(file -> file.toString().endsWith("mutants.txt"))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(hunts.stream().map(Hunt::list).toList());
  }

  @Test
  void eachMutantStillApplies() throws IOException {
    SoftAssertions each = new SoftAssertions();
    for (Hunt hunt : hunts) {
      for (Mutant mutant : Mutant.read(hunt.list(), hunt.sources())) {
        each.assertThatCode(mutant::source).as(mutant.name()).doesNotThrowAnyException();
        each.assertThat(mutant.instead()).as(mutant.name()).isNotEqualTo(mutant.line());
      }
    }
    each.assertAll();
  }

  @Test
  void eachWitnessIsATestOrASimulationOfItsHunt() throws IOException {
    for (Hunt hunt : hunts) {
      assertThat(Files.readAllLines(hunt.list()))
          .filteredOn(line -> line.startsWith("! "))
          .flatMap(line -> List.of(line.substring(2).split(", *")))
          .map(witness -> witness.replaceFirst("@\\d+$", ""))
          .filteredOn(witness -> sources.stream().noneMatch(it -> has(it, hunt, witness)))
          .as("unknown witnesses in %s", hunt.list())
          .isEmpty();
    }
  }

  private static boolean has(TestSource source, Hunt hunt, String witness) {
    return source.path().endsWith("/" + witness.replace('.', '/') + ".java")
        || (source.module().equals(hunt.module()) && source.code().contains('"' + witness + '"'));
  }
}
