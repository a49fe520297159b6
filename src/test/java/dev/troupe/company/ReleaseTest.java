package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.status.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All that names this release has the version of the top POM, and NOTICE lists what it ships. */
@Tag("structure")
class ReleaseTest {
  /** A pin of the BOM, or the name of an archive, a package or an image. */
  private static final String PIN =
      "(?:troupe-bom</artifactId>\\s*<version>|<troupe.version>|\\btroupe[-_:])(\\d+\\.\\d+\\.\\d+(?:-SNAPSHOT)?)";

  private static String read(String file) throws IOException {
    return Files.readString(ProjectFiles.ROOT.resolve(file));
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  private static String version() throws IOException {
    return found("<revision>(.*)</revision>", read("pom.xml")).get(0);
  }

  @Test
  void theProgramAndTheNotesHaveTheVersion() throws IOException {
    assertThat(BuildInfo.current().version()).contains(version());
    assertThat(read("docs/start/install.md")).contains("This is Troupe " + version() + ".");
    assertThat(read("CHANGELOG.md")).contains("\n## " + version() + "\n");
  }

  @Test
  void modulesInheritItAndExamplesAndPagesPinIt() throws IOException {
    String version = version();
    assertThat(found(PIN, read("docs/start/install.md"))).isNotEmpty();
    for (Path file : ProjectFiles.all()) {
      if (file.toString().endsWith(".xml") || file.toString().endsWith(".md")) {
        String text = Files.readString(file);
        assertThat(found(PIN, text)).as("%s", file).allMatch(version::equals, version);
        assertThat(found("<artifactId>troupe</artifactId>\\s*<version>(.*)</version>", text))
            .as("%s", file)
            .allMatch("${revision}"::equals);
      }
    }
  }

  @Test
  void theNoticeListsExactlyTheLibrariesThatAreShipped() throws IOException {
    List<String> shipped =
        found("([^/:]+?)-\\d[^/:]*\\.jar", read("cluster-app/target/shipped-libraries"));
    String listed = String.join(" ", found("(?m)^  jars: (.*)", read("NOTICE")));
    assertThat(found("(\\S+)", listed)).as("the jars in NOTICE").hasSameElementsAs(shipped);
  }
}
