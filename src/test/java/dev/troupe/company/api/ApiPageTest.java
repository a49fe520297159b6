package dev.troupe.company.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's page on the API, the public types and the Javadoc's overviews agree. */
@Tag("structure")
class ApiPageTest {

  private static final String PAGE = "docs/reference/api.md";
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (`.*?`) \\| (.*) \\|$");
  private static final Pattern TASK = Pattern.compile("(?m)^\\| ([A-Z].*?) \\| (.*) \\| \\[.*\\|$");
  private static final Pattern CODE = Pattern.compile("`(.*?)`");
  private static final Pattern TYPE = Pattern.compile("`((?:[a-z]+\\.)?[A-Z]\\w*)`");
  private static final String OVERVIEW =
      """
      <!-- ApiPageTest writes this file from %s. -->
      <body>
      %s<h2>What to call</h2>
      <p>%s</p>
      <p>Every other public type of a release keeps working too, unless it is marked {@code InternalApi}.</p>
      </body>
      """;

  /** What the page says of each artifact. */
  private static final Map<String, String> rows = new TreeMap<>();

  /** What the page says to start with for each task, in its order. */
  private static final Map<String, String> tasks = new LinkedHashMap<>();

  private static Map<String, List<ApiType>> built;

  @BeforeAll
  static void read() throws Exception {
    built = ApiReader.thisBuild();
    String page = Files.readString(Library.ROOT.resolve(PAGE));
    TASK.matcher(page).results().forEach(task -> tasks.put(task.group(1), task.group(2)));
    Matcher row = ROW.matcher(page);
    while (row.find()) {
      names(CODE, row.group(1)).forEach(artifact -> rows.put(artifact, row.group(2)));
    }
    assertThat(rows.keySet()).as("the modules in " + PAGE).isNotEmpty().isEqualTo(built.keySet());
  }

  @Test
  void aPublicTypeIsReleasedOrListedOrMarked() throws IOException {
    List<String> released =
        topLevelNames(LastRelease.read().values().stream().flatMap(List::stream).toList());
    List<String> others = new ArrayList<>();
    for (String artifact : built.keySet()) {
      List<String> types = new ArrayList<>(topLevelNames(built.get(artifact)));
      types.removeAll(released);
      names(TYPE, rows.get(artifact)).forEach(name -> types.remove(fullName(artifact, name)));
      others.addAll(types);
    }
    assertThat(others)
        .as("make these package-private, mark them @InternalApi, or list them in " + PAGE)
        .isEmpty();
  }

  @Test
  void aReleasedTypeStaysInItsArtifactAndUnmarked() throws IOException {
    Map<String, List<ApiType>> released = LastRelease.read();
    List<String> partsOfRaft = Library.partsOfRaft();
    List<String> lost = new ArrayList<>();
    released.forEach(
        (artifact, types) -> {
          List<String> names = new ArrayList<>(topLevelNames(types));
          for (String part : artifact.equals("actors-raft") ? partsOfRaft : List.of(artifact)) {
            names.removeAll(topLevelNames(built.getOrDefault(part, List.of())));
          }
          names.forEach(name -> lost.add(name + " of " + artifact));
        });
    assertThat(released).isNotEmpty();
    assertThat(lost).as("released types that are gone, moved, hidden or marked").isEmpty();
  }

  @Test
  void thePageStartsWithAFewDozenOfItsTypes() {
    List<String> first = names(TYPE, String.join(" ", tasks.values()));
    assertThat(first).as("the types under \"Start here\"").hasSizeBetween(1, 60);
    for (String name : first) {
      assertThat(rows.keySet())
          .as("the modules whose row names " + name)
          .filteredOn(artifact -> lists(artifact, name))
          .hasSize(1);
    }
  }

  @Test
  void eachOverviewHasItsModulesTasksAndRow() throws IOException {
    for (Library library : Library.allIn(Library.ROOT)) {
      // The Javadoc plugin looks here by default.
      Path file = library.folder().resolve("src/main/javadoc/overview.html");
      String expected = overview(library.artifact());
      if (Boolean.getBoolean("api.rewrite")) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, expected);
      }
      assertThat(file)
          .as("run this test with -Dapi.rewrite=true to rewrite the overviews")
          .hasContent(expected);
    }
  }

  private static String overview(String artifact) {
    StringBuilder own = new StringBuilder();
    tasks.forEach(
        (task, text) -> {
          if (names(TYPE, text).stream().anyMatch(name -> lists(artifact, name))) {
            own.append("<dt>%s</dt>\n<dd>%s</dd>\n".formatted(task, javadoc(artifact, text)));
          }
        });
    String start = own.isEmpty() ? "" : "<h2>Start here</h2>\n<dl>\n" + own + "</dl>\n";
    return OVERVIEW.formatted(PAGE, start, javadoc(artifact, rows.get(artifact)));
  }

  /** Only the artifact's own types become links: the others may be on a higher floor. */
  private static String javadoc(String artifact, String text) {
    String linked =
        TYPE.matcher(text)
            .replaceAll(
                name ->
                    lists(artifact, name.group(1))
                        ? "{@link " + fullName(artifact, name.group(1)) + "}"
                        : name.group());
    return CODE.matcher(linked).replaceAll("{@code $1}");
  }

  private static boolean lists(String artifact, String name) {
    return names(TYPE, rows.get(artifact)).contains(name);
  }

  /** Fails unless the name on the page means exactly one type that programs may call. */
  private static String fullName(String artifact, String name) {
    List<String> matching =
        topLevelNames(built.get(artifact)).stream()
            .filter(type -> type.endsWith("." + name))
            .toList();
    assertThat(matching).as("unmarked public types %s in %s", name, artifact).hasSize(1);
    return matching.get(0);
  }

  private static List<String> topLevelNames(List<ApiType> types) {
    return types.stream().filter(ApiType::isTopLevel).map(ApiType::name).toList();
  }

  private static List<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }
}
