package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Inserts rows with the command {@code sql}. */
record AuroraWorkload(Nodes nodes) implements Filler {
  @Override
  public String name() {
    return "aurora";
  }

  @Override
  public Duration pause() {
    return Duration.ofSeconds(1);
  }

  @Override
  public void write(int number) throws IOException {
    nodes.troupe(
        "sql",
        "CREATE TABLE IF NOT EXISTS texts (number, text); INSERT INTO texts VALUES (%s, '%s')"
            .formatted(number, Workload.text(number)));
  }

  @Override
  public void check(List<Integer> acknowledged) throws IOException {
    String json = nodes.troupe("sql", "--json", "SELECT number, text FROM texts");
    Map<Integer, String> rows = new HashMap<>();
    for (JsonNode row : new ObjectMapper().readTree(json).at("/results/0/rows")) {
      assertThat(rows.put(row.get(0).asInt(), row.get(1).asText()))
          .as("a second row %s", row.get(0))
          .isNull();
    }
    for (int number : acknowledged) {
      assertThat(rows.get(number)).as("row %s", number).isEqualTo(Workload.text(number));
    }
  }

  @Override
  public void fill(int piece) throws IOException {
    nodes.troupe(
        "sql",
        "CREATE TABLE IF NOT EXISTS fill (bytes); INSERT INTO fill VALUES (randomblob(1000000))");
  }

  @Override
  public String refusal() {
    return "disk";
  }

  @Override
  public void free(int pieces) throws IOException {
    nodes.troupe("sql", "DROP TABLE fill; VACUUM");
  }
}
