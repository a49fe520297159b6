package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code gfs du}, {@code set-replication}, {@code undelete} and {@code purge}, on one node. */
@Tag("slow")
@Tag("gfs")
@Tag("cluster")
class GfsNameCommandsTest {
  @TempDir static Path data;
  @TempDir static Path here;
  private static NodesInThisJvm nodes;

  @BeforeAll
  static void start() throws IOException {
    NodesInThisJvm.configure(data, "troupe.node.roles = [store, gfs]\ntroupe.gfs.replication = 1");
    nodes = new NodesInThisJvm(data, 1, AllServices::start);
    nodes.remember();
    Files.createDirectories(here.resolve("in"));
    Files.writeString(here.resolve("a"), "12345");
    Files.writeString(here.resolve("in/b"), "123");
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  /** The standard output of a success, or the standard error of a failure. */
  private static String gfs(int status, String line) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int ended =
        MainInThisJvm.run(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            ("gfs " + line + " --data=" + data).split(" "));
    assertThat(ended).as("%s: %s%s", line, out, err).isEqualTo(status);
    return (status == 0 ? out : err).toString();
  }

  private static JsonNode json(String line) throws IOException {
    return Json.MAPPER.readTree(gfs(0, line + " --json"));
  }

  @Test
  void whatIsRemovedComesBackUntilItIsPurged() throws IOException {
    gfs(0, "put -r " + here + " /one");
    gfs(0, "rm -r /one");
    JsonNode deleted = json("undelete --list /one").at("/deleted/0");
    assertThat(deleted.path("length").asLong()).isEqualTo(8);

    assertThat(json("undelete /one/in/b").at("/undeleted").toString()).contains("/one/in/b");
    assertThat(gfs(1, "undelete /one")).contains("/one is there already");
    gfs(0, "undelete /one --to /two --id " + deleted.path("id").asText());
    assertThat(json("du -s /two").at("/files/0/length").asLong()).isEqualTo(5);

    gfs(0, "rm /two/a");
    gfs(0, "rm --for-good /one/in/b");
    assertThat(gfs(0, "undelete --list")).contains("/two/a").doesNotContain("/one");
    assertThat(json("purge /two").path("purged").asLong()).isEqualTo(1);
    assertThat(gfs(1, "undelete /two/a")).contains("no deleted /two/a is kept");
    assertThat(gfs(2, "undelete")).contains("--list");
  }

  @Test
  void duShowsTheReplicasThatWereSet() throws IOException {
    gfs(0, "put -r " + here + " /tree");
    assertThat(gfs(2, "set-replication 2 /tree")).contains("-r");
    assertThat(gfs(2, "set-replication 17 /tree/a")).contains("1 to 16");
    gfs(0, "set-replication 2 /tree/a");
    assertThat(json("set-replication -r 2 /tree").path("changed").asLong()).isEqualTo(1);

    JsonNode rows = json("du /tree").path("files");
    assertThat(rows.findValuesAsText("path")).containsExactly("/tree/a", "/tree/in", "/tree");
    assertThat(rows.findValuesAsText("replicatedLength")).containsExactly("10", "6", "16");
    assertThat(gfs(1, "locations /tree")).contains("/tree", "is a folder");
  }
}
