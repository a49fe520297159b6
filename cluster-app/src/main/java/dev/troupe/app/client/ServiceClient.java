package dev.troupe.app.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.routes.RouteSecret;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Calls a service at the HTTP port of a node. The node's {@code LongCalls} describes the answers.
 * No call is repeated, since it may have had its effect.
 */
public record ServiceClient(Place node, String role, Duration silence) {
  /** A node at work writes a line several times a second. */
  private static final Duration SILENCE = Duration.ofMinutes(1);

  public ServiceClient(Place node, String role) {
    this(node, role, SILENCE);
  }

  /** The cause of a failure that the node has answered. */
  public static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    /** HTTP's. */
    public final int status;

    Refused(int status) {
      super("status " + status);
      this.status = status;
    }
  }

  /** Writes a request's body. */
  @FunctionalInterface
  public interface Body {
    void writeTo(OutputStream out) throws IOException;
  }

  /** A call's result, and the bytes that follow it. */
  public record Answer(JsonNode result, InputStream rest) implements Closeable {
    @Override
    public void close() throws IOException {
      rest.close();
    }
  }

  /** For a node that has the role; a ready one, if there is one. */
  public static ServiceClient of(List<Place> cluster, String role) {
    return of(cluster, role, new StatusClient().ask(cluster));
  }

  /** Also ends the command if a restore has closed the service. */
  public static ServiceClient ifOpen(KnownCluster cluster, String role) {
    List<NodeView> nodes = new StatusClient().ask(cluster.places());
    nodes.forEach(node -> cluster.requireOpen(role, node.restore()));
    return of(cluster.places(), role, nodes);
  }

  private static ServiceClient of(List<Place> cluster, String role, List<NodeView> nodes) {
    List<NodeView> playing = nodes.stream().filter(it -> it.services().has(role)).toList();
    if (playing.isEmpty()) {
      throw nodes.stream().anyMatch(NodeView::reachable)
          ? CommandFailure.failed(
              cluster.get(0).remote().isPresent()
                  ? "no running voter has the role %s: troupe.node.with adds it".formatted(role)
                  : "no running node of this machine has the role %s: `troupe up --with %<s` adds it"
                      .formatted(role))
          : new CommandFailure(
              ExitCode.NOBODY,
              "no node answers; start the nodes, or name their cluster with --data or --config");
    }
    NodeView asked =
        playing.stream()
            .filter(it -> it.services().path(role).path("ready").asBoolean())
            .findFirst()
            .orElse(playing.get(0));
    return new ServiceClient(asked.place(), role);
  }

  /** The result of a call without a body or progress. */
  public JsonNode call(String path) throws IOException {
    return call(path, new byte[0], progress -> {});
  }

  /** The result of a call. */
  public JsonNode call(String path, byte[] body, Consumer<JsonNode> progress) throws IOException {
    try (Answer answer = open(path, body.length, out -> out.write(body), progress)) {
      return answer.result();
    }
  }

  /**
   * Makes a call, and returns at its result.
   *
   * @param progress gets what comes before: progress, or the parts of the result
   * @throws CommandFailure if it has failed, or the node does not answer
   */
  public Answer open(String path, long length, Body body, Consumer<JsonNode> progress)
      throws IOException {
    HttpURLConnection http;
    try {
      http = NodeRoutes.open(node, path, silence);
    } catch (ConnectException e) {
      throw new CommandFailure(
          ExitCode.NOBODY, node.name() + " does not answer: " + e.getMessage(), e);
    }
    new RouteSecret(node.data(), role)
        .read()
        .ifPresent(secret -> http.setRequestProperty(RouteSecret.HEADER, secret));
    http.setRequestProperty("Content-Type", "application/octet-stream");
    http.setDoOutput(true);
    http.setFixedLengthStreamingMode(length);
    try {
      try (OutputStream out = http.getOutputStream()) {
        body.writeTo(out);
      }
      return answer(http, progress);
    } catch (CommandFailure e) {
      http.disconnect();
      throw e;
    } catch (IOException e) {
      http.disconnect();
      throw new CommandFailure(
          ExitCode.NOBODY,
          "the call to %s broke off, and may have had its effect: %s".formatted(node.name(), e),
          e);
    }
  }

  private Answer answer(HttpURLConnection http, Consumer<JsonNode> progress) throws IOException {
    int status = http.getResponseCode();
    if (status != HttpURLConnection.HTTP_OK) {
      try (InputStream said = http.getErrorStream()) {
        String text = said == null ? "" : new String(said.readAllBytes(), UTF_8);
        throw failure(
            status,
            text.startsWith("{")
                ? Json.MAPPER.readTree(text).path("error").asText()
                : "%s answers with status %s %s".formatted(node.name(), status, text));
      }
    }
    InputStream in = new BufferedInputStream(http.getInputStream());
    while (true) {
      JsonNode line = line(in);
      if (line.has("result")) {
        return new Answer(line.get("result"), in);
      } else if (line.has("error")) {
        in.close();
        throw failure(line.path("status").asInt(), line.get("error").asText());
      } else if (line.has("part")) {
        progress.accept(line.get("part"));
      } else if (!line.path("progress").isEmpty()) {
        progress.accept(line.get("progress"));
      }
    }
  }

  private static JsonNode line(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the answer ends early");
      }
      line.write(next);
    }
    return Json.MAPPER.readTree(line.toByteArray());
  }

  private static CommandFailure failure(int status, String why) {
    return new CommandFailure(
        switch (status) {
          case HttpURLConnection.HTTP_BAD_REQUEST -> ExitCode.USAGE;
          case HttpURLConnection.HTTP_UNAVAILABLE -> ExitCode.DEGRADED;
          default -> ExitCode.FAILED;
        },
        why,
        new Refused(status));
  }
}
