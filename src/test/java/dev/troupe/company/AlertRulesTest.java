package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shipped alert rules for Prometheus. */
@Tag("node")
@Tag("client")
@Tag("processes")
class AlertRulesTest {
  private static final Path RULES =
      ProjectFiles.ROOT.resolve("packaging/distribution/conf/alerts.yml");

  @Test
  void nameOnlyMetersThatANodeHas() throws IOException {
    String meters = Files.readString(ProjectFiles.ROOT.resolve("docs/operate/metrics.md"));
    assertThat(
            Pattern.compile("troupe_\\w+")
                .matcher(Files.readString(RULES))
                .results()
                .map(MatchResult::group))
        .isNotEmpty()
        .allMatch(name -> meters.contains("| `" + name + "` |"));
  }

  @Test
  void fireForLastingFaultsAlone() throws Exception {
    promtool("check", RULES);
    promtool("test", ProjectFiles.ROOT.resolve("src/test/resources/alerts-test.yml"));
  }

  static void promtool(String verb, Path file) throws Exception {
    Process tool;
    try {
      tool =
          new ProcessBuilder("promtool", verb, "rules", file.toString())
              .redirectErrorStream(true)
              .start();
    } catch (IOException missing) {
      assumeTrue("true".equals(System.getenv("CI")), "needs promtool: scripts/install-test-tools");
      throw missing;
    }
    String said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(tool.waitFor()).as(said).isZero();
    assertThat(said).contains("SUCCESS").doesNotContain("WARNING");
  }
}
