package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.guides.GuidePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every Java snippet of every Markdown file is cut from one source file that a build compiles: an
 * example's, or one in src/test/released/snippets.txt, which later releases must still run. The
 * whole files of a guide are exempt, because its own test compiles and runs them.
 *
 * <p>White space and comments are not compared. A snippet may leave code out at an empty line, or
 * at a line of three dots.
 */
@Tag("structure")
class SnippetsTest {
  private static final Pattern EXAMPLE = Pattern.compile("examples/.*\\.java");
  private static final Pattern SNIPPET = Pattern.compile("(?s)```java\\h*\\R(.*?)```");
  private static final Pattern GAP = Pattern.compile("(?m)^\\h*((//\\h*)?\\.\\.\\.\\h*)?$");

  /** Matches literals too, as group 1, so that the slashes of a URL do not begin a comment. */
  private static final Pattern COMMENT =
      Pattern.compile(
          "(?s)(\"{3}.*?\"{3}|\"(?:\\\\.|[^\"\\\\\\n])*+\"|'\\\\?.')|//[^\\n]*|/\\*.*?\\*/");

  private static final Pattern SPACE = Pattern.compile("\\s+");

  @Test
  void everySnippetStandsInACompiledFile() throws IOException {
    List<String> listed =
        List.of(
            Files.readString(ProjectFiles.ROOT.resolve("src/test/released/snippets.txt"))
                .split("\\s+"));
    List<String> sources = new ArrayList<>();
    Map<String, String> pages = new TreeMap<>();
    for (Path file : ProjectFiles.all()) {
      String name = ProjectFiles.ROOT.relativize(file).toString().replace('\\', '/');
      if (EXAMPLE.matcher(name).matches() || (name.endsWith(".java") && listed.contains(name))) {
        sources.add(code(Files.readString(file)));
      } else if (name.startsWith("docs/guides/") && name.endsWith(".md")) {
        pages.put(name, new GuidePage(Files.readString(file)).withoutFiles());
      } else if (name.endsWith(".md")) {
        pages.put(name, Files.readString(file));
      }
    }
    assertThat(pages.get("README.md")).containsPattern(SNIPPET);

    List<String> strays = new ArrayList<>();
    pages.forEach(
        (name, page) -> strays(page, sources).forEach(stray -> strays.add(name + ":\n" + stray)));
    assertThat(strays).as("snippets that no example and no listed file contains").isEmpty();
  }

  @Test
  void onlyLayoutCommentsAndMarkedGapsMayDiffer() {
    List<String> sources = List.of(code("open(\n  \"tcp://a\");\nuse(1);\nclose(); // flush();"));

    assertThat(strays("```java\nopen(\"tcp://a\"); // why\n...\nclose();\n```", sources)).isEmpty();
    for (String wrong :
        List.of("use(2);", "open(\"tcp://b\");", "flush();", "open(\"tcp://a\");\nclose();")) {
      assertThat(strays("```java\n" + wrong + "```", sources)).containsExactly(wrong);
    }
  }

  private static List<String> strays(String page, List<String> sources) {
    return SNIPPET
        .matcher(page)
        .results()
        .map(found -> found.group(1))
        .filter(snippet -> !standsInOneOf(sources, snippet))
        .toList();
  }

  private static boolean standsInOneOf(List<String> sources, String snippet) {
    List<String> pieces = GAP.splitAsStream(snippet).map(SnippetsTest::code).toList();
    return sources.stream().anyMatch(source -> pieces.stream().allMatch(source::contains));
  }

  private static String code(String text) {
    return SPACE.matcher(COMMENT.matcher(text).replaceAll("$1")).replaceAll("");
  }
}
