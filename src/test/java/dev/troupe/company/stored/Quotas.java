package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** A folder of GFS that has all the files that its quota allows, and a quota that was cleared. */
final class Quotas implements Subject {
  private static final long BYTES = 5L << 30;

  @Override
  public int firstFormat() {
    return 6;
  }

  @Override
  public boolean isInBackups(int format) {
    return true;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    for (String folder : new String[] {"/full-" + round, "/cleared-" + round}) {
      node.troupe("gfs", "put", node.file("first", round), folder + "/first");
      node.troupe("gfs", "quota", "set", folder, "--bytes=5GiB", "--files=2");
    }
    node.troupe("gfs", "quota", "clear", "/cleared-" + round);
  }

  @Override
  public void check(Node node, String round) throws IOException {
    JsonNode full = node.json("gfs", "quota", "/full-" + round);
    assertThat(full.findValuesAsText("bytes")).containsExactly("" + BYTES);
    assertThat(full.findValuesAsText("files")).containsExactly("2");
    node.run("gfs", "put", node.file("second", round), "/full-" + round + "/second")
        .refused("quota");
    node.troupe("gfs", "put", node.file("second", round), "/cleared-" + round + "/second");
    node.troupe("gfs", "rm", "/cleared-" + round + "/second");
  }
}
