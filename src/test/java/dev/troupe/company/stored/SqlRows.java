package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** A table of Aurora that has many pages and an index, with changed and deleted rows. */
final class SqlRows implements Subject {
  private static final int ROWS = 300;

  @Override
  public int firstFormat() {
    return 3;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) {
    String statements =
        """
        CREATE TABLE @ (id INTEGER PRIMARY KEY, name TEXT, half REAL, bytes BLOB);
        CREATE INDEX @_by_name ON @ (name);
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %s)
          INSERT INTO @ SELECT i, '@ ' || i, i + 0.5, zeroblob(i) FROM n;
        UPDATE @ SET name = NULL WHERE id = 2;
        DELETE FROM @ WHERE id = 1;
        """;
    node.troupe("sql", statements.formatted(ROWS).replace("@", "t_" + round));
  }

  @Override
  public void check(Node node, String round) {
    String table = "t_" + round;
    String statements =
        "SELECT id, name, half, hex(bytes) FROM @ ORDER BY id; PRAGMA integrity_check";
    JsonNode results = node.json("sql", statements.replace("@", table)).path("results");
    List<String> rows = new ArrayList<>();
    for (int id = 2; id <= ROWS; id++) {
      String name = id == 2 ? "null" : "\"" + table + " " + id + "\"";
      rows.add("[" + id + "," + name + "," + id + ".5,\"" + "00".repeat(id) + "\"]");
    }
    assertThat(results.at("/0/rows")).map(JsonNode::toString).isEqualTo(rows);
    assertThat(results.at("/1/rows/0/0").asText()).isEqualTo("ok");
  }
}
