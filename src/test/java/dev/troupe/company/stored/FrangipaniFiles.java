package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Frangipani's files and a symbolic link, and a snapshot from before a move and a deletion. */
final class FrangipaniFiles implements Subject {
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
    String top = "/" + round;
    Path tree = Tree.write(node.scratch("tree"), Tree.of(round));
    Files.createSymbolicLink(tree.resolve("link"), Path.of("folder/large"));
    node.troupe("fs", "put", "-r", tree, top);
    node.troupe("fs", "snapshot", "create", round);
    node.troupe("fs", "mv", top + "/small", top + "/folder/moved");
    node.troupe("fs", "rm", top + "/folder/a b");
  }

  @Override
  public void check(Node node, String round) throws IOException {
    Map<String, String> files = asPut(round);
    files.put("folder/moved", files.remove("small"));
    files.remove("folder/a b");
    assertThat(Tree.read(node, "fs", "/" + round)).isEqualTo(files);
  }

  /** No backup has the snapshots. */
  @Override
  public void checkAfterKill(Node node) throws IOException {
    for (String round : new String[] {EARLY, LATE}) {
      assertThat(Tree.read(node, "fs", "/" + round, "--snapshot=" + round)).isEqualTo(asPut(round));
    }
    node.troupe("fs", "fsck");
  }

  private static Map<String, String> asPut(String round) {
    Map<String, String> files = Tree.of(round);
    files.put("link", "-> folder/large");
    return files;
  }
}
