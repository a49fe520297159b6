package dev.troupe.app.zk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.NodeRoutes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.function.IOSupplier;

/** ZooKeeper's routes at the HTTP port of one node. */
public final class ZkAdmin {
  private static final int MEGABYTE = 1_000_000;

  private final Place node;
  private final Optional<String> authorization;
  private final Duration limit;
  private final Screen screen;

  /**
   * @param auth of a super-user, whom backups and restores need if the cluster names any
   */
  public ZkAdmin(Place node, Optional<String> auth, Duration limit, Screen screen) {
    this.authorization =
        auth.map(secret -> "Basic " + Base64.getEncoder().encodeToString(secret.getBytes(UTF_8)));
    this.node = node;
    this.limit = limit;
    this.screen = screen;
  }

  public JsonNode sessions() throws IOException {
    return json("sessions").path("sessions");
  }

  /** The node's settings, by the names of the command "configuration". */
  JsonNode configuration() throws IOException {
    return json("configuration");
  }

  private JsonNode json(String command) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    get(command, body);
    return checked(HttpURLConnection.HTTP_OK, body.toByteArray());
  }

  public void snapshot(OutputStream out) throws IOException {
    get("snapshot", out);
  }

  /** The limit holds for each read, which {@code HttpClient} cannot do for a body. */
  private void get(String command, OutputStream out) throws IOException {
    HttpURLConnection http = ask(() -> NodeRoutes.open(node, "/commands/" + command, limit));
    authorization.ifPresent(value -> http.setRequestProperty("Authorization", value));
    try {
      InputStream body = ask(() -> body(http));
      byte[] buffer = new byte[1 << 16];
      long total = 0;
      for (int read; (read = ask(() -> body.read(buffer))) >= 0; ) {
        out.write(buffer, 0, read);
        total += read;
        screen.progress(0, 1, String.format(Locale.ROOT, "read %,d bytes", total));
      }
    } finally {
      screen.clear();
      http.disconnect();
    }
  }

  private InputStream body(HttpURLConnection http) throws IOException {
    if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
      InputStream error = http.getErrorStream();
      checked(http.getResponseCode(), error == null ? new byte[0] : error.readAllBytes());
    }
    return http.getInputStream();
  }

  /** Tells the node's failures from those of the file that is written. */
  private <T> T ask(IOSupplier<T> question) {
    try {
      return question.get();
    } catch (IOException e) {
      throw new CommandFailure(
          ExitCode.DEGRADED, node.name() + " has not answered in full: " + e.getMessage(), e);
    }
  }

  /** Returns the number of new znodes. The node has the limit, and a second for each megabyte. */
  public long restore(Path backup) throws IOException {
    long bytes = Files.size(backup);
    Duration allowed = limit.plusSeconds(bytes / MEGABYTE);
    HttpRequest.Builder request =
        ask(() -> NodeRoutes.request(node, "/commands/restore"))
            .header("Content-Type", "application/octet-stream")
            .POST(HttpRequest.BodyPublishers.ofFile(backup));
    authorization.ifPresent(value -> request.header("Authorization", value));
    CompletableFuture<HttpResponse<byte[]>> answer =
        NodeRoutes.client(node)
            .sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
            .orTimeout(allowed.toMillis(), TimeUnit.MILLISECONDS);
    if (bytes > MEGABYTE) {
      screen.line(String.format(Locale.ROOT, "  restoring %,d bytes at %s", bytes, node.name()));
    }
    try {
      HttpResponse<byte[]> response = answer.join();
      return checked(response.statusCode(), response.body()).path("znodes").asLong();
    } catch (CompletionException e) {
      String why = e.getCause() instanceof IOException io ? ": " + io.getMessage() : " in time";
      throw new CommandFailure(
          ExitCode.DEGRADED,
          node.name() + " has not answered" + why + "; it has restored all znodes or none",
          e);
    }
  }

  private JsonNode checked(int status, byte[] body) throws IOException {
    JsonNode json;
    try {
      json = Json.MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      throw CommandFailure.failed(
          node.name() + " answers with status " + status + " and no JSON", e);
    }
    if (status != HttpURLConnection.HTTP_OK || json.hasNonNull("error")) {
      String hint = status == HttpURLConnection.HTTP_UNAUTHORIZED ? "; --auth names a user" : "";
      throw new CommandFailure(
          status == HttpURLConnection.HTTP_UNAVAILABLE ? ExitCode.DEGRADED : ExitCode.FAILED,
          node.name() + ": " + json.path("error").asText("status " + status) + hint);
    }
    return json;
  }
}
