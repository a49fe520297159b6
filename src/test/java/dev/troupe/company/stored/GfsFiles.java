package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** GFS' files: plain, moved, deleted, of records, and a snapshot that has since diverged. */
final class GfsFiles implements Subject {
  private static final int FORMAT_WITH_SNAPSHOTS = 3;
  private static final int FORMAT_WITH_PACKS = 5;

  @Override
  public int firstFormat() {
    return 2;
  }

  @Override
  public boolean isInBackups(int format) {
    return format >= 3;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    String top = "/files-" + round;
    node.troupe("gfs", "put", "-r", Tree.write(node.scratch("tree"), Tree.of(round)), top);
    node.troupe("gfs", "mv", top + "/small", top + "/folder/moved");
    node.troupe("gfs", "rm", top + "/folder/a b");
    node.troupe("gfs", "append", "--lines", node.file("records", "one\ntwo\n"), top + "/records");
    if (node.format() >= FORMAT_WITH_SNAPSHOTS) {
      node.troupe("gfs", "snapshot", top + "/folder", top + "/snapshot");
      node.troupe("gfs", "append", node.file("more", "more\n"), top + "/folder/large");
    }
  }

  @Override
  public void check(Node node, String round) throws IOException {
    String large = Tree.of(round).get("folder/large");
    Map<String, String> files = new TreeMap<>();
    files.put("empty", "");
    files.put("records", "one\ntwo\n");
    files.put("folder/moved", round + "\n");
    files.put("folder/large", large);
    if (node.format() >= FORMAT_WITH_SNAPSHOTS) {
      files.put("snapshot/moved", round + "\n");
      files.put("snapshot/large", large);
      files.put("folder/large", large + "more\n");
    }
    assertThat(Tree.read(node, "gfs", "/files-" + round)).isEqualTo(files);
  }

  /** Only a packed file has a start within its chunk. */
  @Override
  public void checkAfterKill(Node node) {
    if (node.format() >= FORMAT_WITH_PACKS) {
      for (String round : List.of(EARLY, LATE)) {
        assertThat(
                node.json("gfs", "locations", "/files-" + round + "/folder/moved")
                    .findValues("start"))
            .hasSize(1);
      }
    }
  }
}
