package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.metrics.NodeMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queries of the shipped dashboard for Grafana. */
@Tag("node")
@Tag("client")
@Tag("processes")
class DashboardTest {
  private static List<JsonNode> queries() throws IOException {
    Path file = ProjectFiles.ROOT.resolve("packaging/distribution/conf/dashboard.json");
    List<JsonNode> queries = Json.MAPPER.readTree(file.toFile()).findParents("expr");
    assertThat(queries).isNotEmpty();
    return queries;
  }

  private static List<MatchResult> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }

  private static List<String> found(String pattern, String text) {
    return matches(pattern, text).stream().map(it -> it.group(1)).toList();
  }

  /** The labels of each meter. OperationsTest compares the manual's table with real nodes. */
  private static Map<String, List<String>> meters() throws IOException {
    Map<String, List<String>> meters = new HashMap<>(Map.of("up", List.of()));
    String page = Files.readString(ProjectFiles.ROOT.resolve("docs/operate/metrics.md"));
    matches("(?m)^\\| `(\\w+)` \\|([^|]*)", page)
        .forEach(row -> meters.put(row.group(1), found("(\\w+)", row.group(2))));
    try (NodeMetrics ofJvm = new NodeMetrics()) {
      matches("(?m)^(\\w+)(.*)", ofJvm.text(List.of(), Map.of()))
          .forEach(line -> meters.put(line.group(1), found("(\\w+)=\"", line.group(2))));
    }
    return meters;
  }

  @Test
  void nameOnlyMetersAndLabelsThatANodeHas() throws IOException {
    Map<String, List<String>> meters = meters();
    for (JsonNode query : queries()) {
      String expr = query.path("expr").asText();
      List<String> names = found("(\\w+)\\{job=\"\\$job\"", expr);
      assertThat(names).as(expr).isNotEmpty().isSubsetOf(meters.keySet());
      assertThat(found("((?:troupe|jvm|process)_\\w+)", expr)).as(expr).isSubsetOf(names);
      assertThat(found("(?:rate|increase)\\((\\w+)", expr))
          .as(expr)
          .allMatch(counter -> counter.endsWith("_total"));

      List<String> labels = new ArrayList<>(List.of("job", "instance"));
      names.forEach(name -> labels.addAll(meters.get(name)));
      assertThat(found("(\\w+)=\"", expr)).as(expr).isSubsetOf(labels);
      assertThat(found("(\\w+)", String.join(",", found("by \\((.*?)\\)", expr))))
          .as(expr)
          .isSubsetOf(labels);
      assertThat(found("\\{\\{(\\w+)", query.path("legendFormat").asText()))
          .as(expr)
          .isSubsetOf(labels);
    }
  }

  @Test
  void areValidForPrometheus(@TempDir Path folder) throws Exception {
    List<Map<String, String>> rules = new ArrayList<>();
    for (JsonNode query : queries()) {
      String expr = query.path("expr").asText().replace("$__rate_interval", "1m");
      rules.add(Map.of("record", "query" + rules.size(), "expr", expr));
    }
    Path file = folder.resolve("rules.yml");
    Json.MAPPER.writeValue(
        file.toFile(), Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));
    AlertRulesTest.promtool("check", file);
  }
}
