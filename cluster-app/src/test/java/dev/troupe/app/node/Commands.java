package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.LocalHttp;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The command line, in this JVM, for the cluster of a folder. */
public record Commands(Path folder) {

  /** Gives standard output and error, after checking the exit status. */
  public String run(int status, String... words) {
    StringWriter said = new StringWriter();
    execute(status, said, said, words);
    return said.toString();
  }

  /** Gives what a command that succeeds prints with {@code --json}. */
  public JsonNode json(String... words) throws IOException {
    StringWriter out = new StringWriter();
    List<String> line = new ArrayList<>(List.of(words));
    line.add(1, "--json");
    execute(ExitCode.OK, out, new StringWriter(), line.toArray(String[]::new));
    return Json.MAPPER.readTree(out.toString());
  }

  private void execute(int status, StringWriter out, StringWriter err, String... words) {
    List<String> line = new ArrayList<>(List.of(words));
    line.addAll(
        line.contains("--") ? line.indexOf("--") : line.size(), List.of("--data", "" + folder));
    int ended =
        MainInThisJvm.run(
            new PrintWriter(out, true), new PrintWriter(err, true), line.toArray(String[]::new));
    assertThat(ended).as("%s%s", out, out.equals(err) ? "" : err).isEqualTo(status);
  }

  /** What a node's HTTP port answers; missing if that is not 200. */
  public static JsonNode get(Place node, String path) {
    return LocalHttp.get(node.http(), path, Duration.ofSeconds(15))
        .orElse(MissingNode.getInstance());
  }

  /** A request without a body; headers are names and values in turn. */
  public static HttpResponse<String> send(Place node, String method, String path, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.http() + path))
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .build()
        .send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
