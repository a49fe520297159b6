package dev.troupe.app.node;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The table at the end of docs/operate/metrics.md, made from the answers to {@code GET /metrics}.
 */
final class MetricsPage {

  private static final Path PAGE = Path.of("../docs/operate/metrics.md");
  private static final String HEAD = "| metric | labels | meaning |\n| --- | --- | --- |\n";

  /** A meter's description, name, type and first sample. */
  private static final Pattern METER =
      Pattern.compile("(?:# HELP \\w+ (.*)\n)?# TYPE (troupe_\\w+) (\\w+)\n(.*)");

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

  private final SortedMap<String, String> rows = new TreeMap<>();

  /** Takes Troupe's own meters from Prometheus' text. */
  void add(String text) {
    METER.matcher(text).results().forEach(meter -> rows.put(meter.group(2), row(meter)));
  }

  boolean has(String name) {
    return rows.containsKey(name);
  }

  private static String row(MatchResult meter) {
    String meaning = meter.group(1);
    String name = meter.group(2);
    assertThat(meaning).as("the description of %s", name).isNotBlank();
    assertThat(meter.group(3))
        .as("the type of %s", name)
        .isEqualTo(name.endsWith("_total") ? "counter" : "gauge");
    String labels =
        LABEL.matcher(meter.group(4)).results().map(it -> it.group(1)).collect(joining(", "));
    return "| `" + name + "` | " + labels + " | " + meaning + " |\n";
  }

  /** Compares the page with the meters, or with {@code -Dmetrics.rewrite=true} rewrites it. */
  void check() throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page).contains(HEAD);
    int start = page.indexOf(HEAD) + HEAD.length();
    String table = String.join("", rows.values());
    if (Boolean.getBoolean("metrics.rewrite")) {
      Files.writeString(PAGE, page.substring(0, start) + table);
    } else {
      assertThat(page.substring(start).lines())
          .as("docs/operate/metrics.md; run this test with -Dmetrics.rewrite=true to rewrite it")
          .containsExactlyElementsOf(table.lines().toList());
    }
  }
}
