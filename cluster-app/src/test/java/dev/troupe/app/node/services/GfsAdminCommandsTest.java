package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.Unhurried;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code gfs fsck}, {@code df} and {@code balance} say and do on real nodes. */
@Tag("slow")
@Tag("gfs")
@Tag("cluster")
class GfsAdminCommandsTest {
  @TempDir Path data;
  @TempDir Path here;

  private record Said(int status, String out, String err) {}

  private Said run(Object... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status =
        MainInThisJvm.run(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                .map(Object::toString)
                .toArray(String[]::new));
    return new Said(status, out.toString(), err.toString());
  }

  private String troupe(int status, Object... words) {
    Said said = run(words);
    assertThat(said.status()).as(said.toString()).isEqualTo(status);
    return said.out();
  }

  @Test
  void anOperatorChecksFilesAndDisks() throws Exception {
    NodesInThisJvm.configure(
        data,
        """
        troupe.node.roles = [store, gfs]
        troupe.gfs.master.missing-after = 10s
        """);
    NodesInThisJvm nodes = new NodesInThisJvm(data, 2, AllServices::start);
    try {
      nodes.remember();
      Unhurried.until(() -> run("status").status() == ExitCode.OK);
      Path file = Files.writeString(here.resolve("file"), "words");
      troupe(0, "gfs", "put", "--replication=2", file, "/d/whole");
      assertThat(troupe(0, "gfs", "fsck")).contains("checked 1 file with 1 chunk in /: healthy");
      Unhurried.until(() -> troupe(0, "gfs", "df").matches("(?s).*total +2 +10 B .*"));
      JsonNode df = Json.MAPPER.readTree(troupe(0, "gfs", "df", "--json"));
      assertThat(df.at("/chunkServers/1/state").asText()).isEqualTo("serving");
      assertThat(troupe(0, "gfs", "balance")).contains("balanced within 10%: moved 0 chunks");

      troupe(0, "gfs", "put", "--replication=3", file, "/d/short");
      assertThat(troupe(ExitCode.AT_RISK, "gfs", "fsck", "/d"))
          .contains("/d/short: of 1 chunk, 1 under-replicated")
          .doesNotContain("whole");
      JsonNode found =
          Json.MAPPER.readTree(troupe(ExitCode.AT_RISK, "gfs", "fsck", "--json", "--limit=0"));
      assertThat(found.path("underReplicated").asInt()).isOne();
      assertThat(found.path("named")).isEmpty();
      troupe(0, "gfs", "fsck", "/d/whole");
      troupe(ExitCode.FAILED, "gfs", "fsck", "/missing");
      troupe(ExitCode.USAGE, "gfs", "balance", "--threshold=0");
    } finally {
      nodes.stop();
    }
  }
}
