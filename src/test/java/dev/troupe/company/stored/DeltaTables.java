package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** A table of Delta Lake, to which each round appends its rows under a key. */
final class DeltaTables implements Subject {
  static final String FOLDER = "/delta";

  private static final String TABLE = FOLDER + "/sales";

  @Override
  public int firstFormat() {
    return 5;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    String rows = "round,total\n%s,1.25\n%s,2.50\n".formatted(round, round);
    node.troupe("gfs", "put", node.file("rows.csv", rows), input(round));
    append(node, round);
  }

  private static String input(String round) {
    return FOLDER + "/" + round + ".csv";
  }

  private static void append(Node node, String round) {
    node.troupe(
        "mr", "convert", "--to=delta", "--mode=append", "--key=" + round, input(round), TABLE);
  }

  @Override
  public void check(Node node, String round) {
    assertThat(node.troupe("gfs", "head", TABLE).lines().filter(row -> row.contains(round)))
        .satisfiesExactlyInAnyOrder(
            row -> assertThat(row).contains("1.25"), row -> assertThat(row).contains("2.5"));
  }

  /** The release's key still keeps its rows from being appended twice. */
  @Override
  public void checkAfterKill(Node node) {
    append(node, LATE);
    check(node, LATE);
  }
}
