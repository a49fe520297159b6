package dev.troupe.company.api;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The manual's page on the API.
 *
 * @param tasks what to start with for each task, in the page's order
 * @param rows what to call in each artifact
 */
record ApiPage(Map<String, String> tasks, Map<String, String> rows) {
  static final String FILE = "docs/reference/api.md";

  private static final Pattern ROW = Pattern.compile("(?m)^\\| (`.*?`) \\| (.*) \\|$");
  private static final Pattern TASK = Pattern.compile("(?m)^\\| ([A-Z].*?) \\| (.*) \\| \\[.*\\|$");
  private static final Pattern CODE = Pattern.compile("`(.*?)`");
  private static final Pattern TYPE = Pattern.compile("`([A-Z]\\w*)`");
  private static final String OVERVIEW =
      """
      <!-- ApiTest writes this file from %s. -->
      <body>
      %s<h2>What to call</h2>
      <p>%s</p>
      <p>The API is what the manual shows, with the types that those signatures need. A program that follows the manual of the last release keeps working, unless the changelog gives it a step. Whatever these pages leave out may change in any release.</p>
      </body>
      """;

  static ApiPage read() throws IOException {
    String text = Files.readString(Library.ROOT.resolve(FILE));
    ApiPage page = new ApiPage(new LinkedHashMap<>(), new TreeMap<>());
    TASK.matcher(text).results().forEach(task -> page.tasks.put(task.group(1), task.group(2)));
    for (var row : ROW.matcher(text).results().toList()) {
      found(CODE, row.group(1)).forEach(artifact -> page.rows.put(artifact, row.group(2)));
    }
    return page;
  }

  List<String> firstTypes() {
    return found(TYPE, String.join(" ", tasks.values()));
  }

  List<String> typesOf(String artifact) {
    return found(TYPE, rows.get(artifact));
  }

  /** The first page of the artifact's Javadoc. */
  String overview(String artifact, Function<String, String> fullName) {
    List<String> own = typesOf(artifact);
    StringBuilder items = new StringBuilder();
    tasks.forEach(
        (task, text) -> {
          if (found(TYPE, text).stream().anyMatch(own::contains)) {
            items.append("<dt>%s</dt>\n<dd>%s</dd>\n".formatted(task, html(text, own, fullName)));
          }
        });
    String start = items.isEmpty() ? "" : "<h2>Start here</h2>\n<dl>\n" + items + "</dl>\n";
    return OVERVIEW.formatted(FILE, start, html(rows.get(artifact), own, fullName));
  }

  /** Only the artifact's own types become links: the others may be on a higher floor. */
  private static String html(String text, List<String> own, Function<String, String> fullName) {
    String linked =
        TYPE.matcher(text)
            .replaceAll(
                name ->
                    own.contains(name.group(1))
                        ? "{@link " + fullName.apply(name.group(1)) + "}"
                        : name.group());
    return CODE.matcher(linked).replaceAll("{@code $1}");
  }

  private static List<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
