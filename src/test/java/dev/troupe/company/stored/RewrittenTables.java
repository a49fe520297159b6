package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * A table of Delta Lake and a plain one of Parquet, whose files {@code troupe table} rewrites in
 * each round. The first is also compacted and vacuumed.
 */
final class RewrittenTables implements Subject {
  private static final int FIRST_FORMAT = 6;
  private static final String FOLDER = DeltaTables.FOLDER + "/rewritten";
  private static final String DELTA = FOLDER + "/delta";
  private static final String PLAIN = FOLDER + "/parquet";

  /** Returns how many jobs the release's commands on these tables have left in {@code mr list}. */
  static int storedJobs(int format) {
    return format >= FIRST_FORMAT ? 18 : 0;
  }

  @Override
  public int firstFormat() {
    return FIRST_FORMAT;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    String input = FOLDER + "/" + round + ".csv";
    String rows = "round,state\n%s,kept\n%s,deleted\n".formatted(round, round);
    node.troupe("gfs", "put", node.file("rows.csv", rows), input);
    node.troupe("mr", "convert", "--to=delta", "--mode=append", input, DELTA);
    node.troupe("mr", "convert", "--to=parquet", "--mode=append", input, PLAIN);
    for (String table : List.of(DELTA, PLAIN)) {
      node.troupe("table", "delete", "--where=state=deleted", table);
    }
    node.troupe("table", "compact", DELTA);
    node.troupe("table", "vacuum", "--retain=0h", "--force", DELTA);
  }

  @Override
  public void check(Node node, String round) {
    for (String table : List.of(DELTA, PLAIN)) {
      assertThat(node.troupe("gfs", "head", table).lines().filter(row -> row.contains(round)))
          .map(row -> List.of(row.strip().split("\\s+")))
          .containsExactly(List.of(round, "kept"));
    }
    assertThat(node.troupe("gfs", "ls", DELTA).lines())
        .filteredOn(line -> line.endsWith(".parquet"))
        .as("the data files that compacting and vacuuming leave")
        .hasSize(1);
  }

  /** The log still tells what was done, and that the first version's file is gone. */
  @Override
  public void checkAfterKill(Node node) {
    assertThat(node.json("table", "history", DELTA).findValuesAsText("operation"))
        .contains("DELETE", "OPTIMIZE", "VACUUM END");
    node.run("table", "restore", "--to-version=0", DELTA).refused(DELTA);
  }
}
