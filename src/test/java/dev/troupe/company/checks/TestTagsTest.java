package dev.troupe.company.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests say what they need and which system they protect: docs/internals/testing.md, "Tags". */
@Tag("structure")
class TestTagsTest {
  private static final Map<String, Pattern> FOLDERS = new LinkedHashMap<>();
  private static final Set<String> SYSTEMS = new HashSet<>();
  private static List<TestSource> sources;
  private static List<TestSource> tests;
  private static Needs needs;

  @BeforeAll
  static void read() throws IOException {
    for (String line : Files.readAllLines(ProjectFiles.ROOT.resolve("scripts/systems.txt"))) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        String[] columns = line.split(" +", 2);
        FOLDERS.put(columns[0], Pattern.compile(columns[1]));
      }
    }
    SYSTEMS.addAll(FOLDERS.keySet());
    SYSTEMS.removeAll(List.of("all", "company")); // they stand for several systems
    // The rules' own sources quote the signs that they look for.
    sources = TestSource.all().stream().filter(it -> !it.path().contains("/checks/")).toList();
    tests = sources.stream().filter(TestSource::isTest).toList();
    needs = new Needs(sources);
    assertThat(tests).hasSizeGreaterThan(900);
  }

  @Test
  void eachTestSaysWhatItNeeds() {
    List<String> missing = new ArrayList<>();
    for (TestSource test : tests) {
      needs.of(test).stream()
          .filter(need -> !test.tags().contains(need))
          .forEach(need -> missing.add("%s lacks @Tag(\"%s\")".formatted(test.path(), need)));
    }
    assertThat(missing).withFailMessage(() -> String.join("\n", missing)).isEmpty();
  }

  @Test
  void aNeedIsSeenThroughHelpersButNotThroughOtherPackages() {
    String folder = "m/src/test/java/";
    TestSource near = new TestSource(folder + "a/NearTest.java", "new Shop();");
    TestSource far = new TestSource(folder + "b/FarTest.java", "new Shop();");
    Needs ofThese =
        new Needs(
            List.of(
                new TestSource(folder + "a/Shop.java", "import c.Nodes; Nodes.start();"),
                new TestSource(folder + "c/Nodes.java", "TroupeCluster.ofVoters(3);")));

    assertThat(ofThese.of(near)).containsExactly("cluster");
    assertThat(ofThese.of(far)).isEmpty();
  }

  @Test
  void theTestKitsPostgresIsAProgramInAProcess() {
    TestSource test = new TestSource("m/src/test/java/a/SqlTest.java", "new Postgres();");

    assertThat(new Needs(List.of()).of(test)).containsExactly("client", "processes");
  }

  /** Whole nodes run all systems, so the folder of such a test does not tell. */
  @Test
  void eachTestOfWholeNodesNamesItsSystem() {
    assertThat(tests)
        .filteredOn(
            test ->
                test.module().isEmpty()
                    || (test.module().equals("cluster-app/") && test.tags().contains("cluster")))
        .filteredOn(test -> Collections.disjoint(test.classTags(), SYSTEMS))
        .extracting(TestSource::path)
        .as("classes without one of the tags %s", SYSTEMS)
        .isEmpty();
  }

  @Test
  void eachTagIsKnown() {
    Set<String> known = new HashSet<>(List.of("slow", "soak"));
    known.addAll(SYSTEMS);
    known.addAll(Needs.SIGNS.keySet());
    assertThat(tests).allSatisfy(test -> assertThat(test.tags()).as(test.path()).isSubsetOf(known));
  }

  @Test
  void eachSourceBelongsToASystem() throws IOException {
    assertThat(ProjectFiles.all())
        .map(ProjectFiles.ROOT::relativize)
        .map(Path::toString)
        .filteredOn(path -> path.endsWith(".java") && path.contains("src/"))
        .filteredOn(path -> FOLDERS.values().stream().noneMatch(it -> it.matcher(path).find()))
        .as("files that scripts/systems.txt does not cover")
        .isEmpty();
  }

  @Test
  void noTestPollsByItself() {
    Pattern loop =
        Pattern.compile(
            "\\.awaitAssert\\(|while \\([^{;]*\\) \\{[^{}]*(Thread\\.sleep|SECONDS\\.sleep|parkNanos)\\(");
    // A task's JVM has no test libraries, and the manual's examples are copied by users.
    Pattern exempt =
        Pattern.compile(
            "/example/|/(HeldJob|HeldCount|HeldSales|UserJobs|BackgroundChainFaultsTest)\\.java");
    assertThat(sources)
        .filteredOn(it -> loop.matcher(it.code()).find() && !exempt.matcher(it.path()).find())
        .extracting(TestSource::path)
        .as("sources that wait without dev.troupe.testing.Await")
        .isEmpty();
  }
}
