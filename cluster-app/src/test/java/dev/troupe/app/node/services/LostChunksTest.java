package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.Unhurried;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users and monitors see of a file whose only replica is gone. */
@Tag("slow")
@Tag("gfs")
@Tag("cluster")
class LostChunksTest {
  @TempDir Path data;
  @TempDir Path here;

  private record Said(int status, String text) {}

  private Said run(Object... words) {
    StringWriter text = new StringWriter();
    int status =
        MainInThisJvm.run(
            new PrintWriter(text, true),
            new PrintWriter(text, true),
            Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                .map(Object::toString)
                .toArray(String[]::new));
    return new Said(status, text.toString());
  }

  private String troupe(int status, Object... words) {
    Said said = run(words);
    assertThat(said.status()).as(said.text()).isEqualTo(status);
    return said.text();
  }

  private static int health(Place place, String path) {
    try {
      URI uri = URI.create("http://127.0.0.1:" + place.http() + path);
      HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
      try {
        return http.getResponseCode();
      } finally {
        http.disconnect();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aLostFileDegradesTheServiceOnEachNodeUntilItIsDeleted() throws Exception {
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
      troupe(0, "gfs", "put", "--replication=2", file, "/kept");
      troupe(0, "gfs", "put", "--replication=1", file, "/gone");
      var chunk =
          Json.MAPPER
              .readTree(troupe(0, "gfs", "locations", "--json", "/gone"))
              .at("/files/0/chunks/0");
      String holder = chunk.at("/nodes/0").asText();

      Path replica =
          data.resolve(holder).resolve("gfs").resolve(chunk.path("handle").asText() + ".chunk");
      // Emptied first: the chunkserver has the file open, and could still read it.
      Files.delete(Files.write(replica, new byte[0]));

      Unhurried.until(
          () -> nodes.places().stream().allMatch(place -> health(place, "/health/gfs") == 503));
      Unhurried.until(() -> run("status").text().contains("degraded: 1 chunk is lost (/gone)"));
      troupe(ExitCode.DEGRADED, "status");
      assertThat(troupe(ExitCode.FAILED, "gfs", "get", "/gone", here.resolve("copy")))
          .contains("/gone: chunk 0 is lost", "last on " + holder);
      troupe(0, "gfs", "get", "/kept", here.resolve("copy"));

      troupe(0, "gfs", "rm", "/gone");
      Unhurried.until(() -> run("status").status() == ExitCode.OK);
      Unhurried.until(
          () -> nodes.places().stream().allMatch(place -> health(place, "/health/gfs") == 200));
    } finally {
      nodes.stop();
    }
  }
}
