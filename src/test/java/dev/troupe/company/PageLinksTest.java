package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each relative link of a Markdown page leads to a file, and its anchor to a heading there. */
@Tag("structure")
class PageLinksTest {

  private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern INLINE_CODE = Pattern.compile("`[^`\n]*`");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)[^)]*\\)");
  private static final Pattern INCLUDE = Pattern.compile("<include>(.*)</include>");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)");

  @Test
  void allLinksResolve() throws IOException {
    assertLinksResolve(ProjectFiles.all());
  }

  @Test
  void theInstalledManualHasAllThatItLinksTo(@TempDir Path manual) throws IOException {
    List<PathMatcher> includes =
        INCLUDE
            .matcher(
                Files.readString(ProjectFiles.ROOT.resolve("packaging/distribution/archive.xml")))
            .results()
            .map(include -> manual.getFileSystem().getPathMatcher("glob:" + include.group(1)))
            .toList();
    List<Path> packed = new ArrayList<>();
    for (Path file : ProjectFiles.all()) {
      Path name = ProjectFiles.ROOT.relativize(file);
      if (includes.stream().anyMatch(include -> include.matches(name))) {
        Files.createDirectories(manual.resolve(name).getParent());
        packed.add(Files.copy(file, manual.resolve(name)));
      }
    }
    assertLinksResolve(packed);
  }

  private static void assertLinksResolve(List<Path> files) throws IOException {
    List<Path> pages = files.stream().filter(file -> file.toString().endsWith(".md")).toList();
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
    }
    assertThat(pages).anyMatch(page -> page.endsWith("docs/operate/cluster.md"));
    assertThat(broken).isEmpty();
  }

  @Test
  void missingFilesAndHeadingsAreFound(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("b.md"), "# A node's `up`\n## Twice\n## Twice\n");
    String text =
        """
        # Here
        [good](#here) [`good`](b.md#a-nodes-up) [good](b.md#twice-1) [far](https://example.org/x)
        [bad](c.md) [bad](b.md#here) [bad](#comment) `[code](d.md)`
        ```
        # comment
        [code](e.md)
        ```
        """;
    assertThat(brokenLinks(Files.writeString(folder.resolve("a.md"), text)))
        .containsExactly("c.md", "b.md#here", "#comment");
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    Matcher links = LINK.matcher(INLINE_CODE.matcher(prose(page)).replaceAll(""));
    while (links.find()) {
      URI link = URI.create(links.group(1));
      if (!link.isAbsolute() && !resolves(page, link)) {
        broken.add(link.toString());
      }
    }
    return broken;
  }

  private static boolean resolves(Path page, URI link) throws IOException {
    Path target = link.getPath().isEmpty() ? page : page.resolveSibling(link.getPath());
    if (link.getFragment() == null) {
      return Files.exists(target);
    }
    return Files.isRegularFile(target) && anchors(target).contains(link.getFragment());
  }

  /** As GitHub makes them: lower case, no punctuation, and a number behind a repeated one. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    Matcher headings = HEADING.matcher(prose(page));
    while (headings.find()) {
      String title = headings.group(1).strip().toLowerCase(Locale.ROOT);
      String plain = title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
      String anchor = plain;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = plain + "-" + repeat;
      }
    }
    return anchors;
  }

  private static String prose(Path page) throws IOException {
    return FENCED_CODE.matcher(Files.readString(page)).replaceAll("");
  }
}
