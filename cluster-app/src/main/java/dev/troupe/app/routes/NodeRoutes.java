package dev.troupe.app.routes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.place.RemoteAccess;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/** Opens a command's HTTP requests to a node: on loopback, or at its admin port. */
public final class NodeRoutes {
  public static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);

  private NodeRoutes() {}

  /** The host and port that a command calls. */
  public static String address(Place node) {
    return node.remote()
        .map(remote -> Ports.inAddress(node.host()) + ":" + remote.port())
        .orElse(Ports.HTTP_HOST + ":" + node.http());
  }

  private static URI uri(Place node, String path) {
    return URI.create((node.remote().isPresent() ? "https://" : "http://") + address(node) + path);
  }

  /** Not connected yet. The limit holds for connecting, and for each read. */
  public static HttpURLConnection open(Place node, String path, Duration limit) throws IOException {
    HttpURLConnection http = openWithoutUser(node, path, limit);
    http.setRequestProperty(CommandUser.HEADER, user(node));
    return http;
  }

  private static String user(Place node) {
    return CommandUser.of(node).orElse("none");
  }

  /** A status needs no secret, and is also asked of ports that may not be a node's. */
  private static HttpURLConnection openWithoutUser(Place node, String path, Duration limit)
      throws IOException {
    requireListening(node);
    var http = (HttpURLConnection) uri(node, path).toURL().openConnection(Proxy.NO_PROXY);
    node.remote()
        .ifPresent(remote -> ((HttpsURLConnection) http).setSSLSocketFactory(remote.sockets()));
    http.setInstanceFollowRedirects(false);
    http.setConnectTimeout((int) limit.toMillis());
    http.setReadTimeout((int) limit.toMillis());
    return http;
  }

  /** Fails also if another account has the port. At the admin port, TLS tells that. */
  private static void requireListening(Place node) throws ConnectException {
    if (node.remote().isEmpty() && !NodeAccounts.of(node).listenAt(node.http())) {
      throw new ConnectException("no process of the node's account listens at " + address(node));
    }
  }

  /** A request for {@link #client}. */
  public static HttpRequest.Builder request(Place node, String path) throws ConnectException {
    requireListening(node);
    return HttpRequest.newBuilder(uri(node, path)).header(CommandUser.HEADER, user(node));
  }

  /** A client for this node and the others of its cluster. */
  public static HttpClient client(Place node) {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(CONNECT_LIMIT);
    node.remote().ifPresent(remote -> client.sslContext(remote.tls()));
    return client.build();
  }

  /** The node's JSON; nothing if it does not answer in time and well. */
  public static Optional<JsonNode> get(Place node, String path, Duration limit) {
    try {
      return Optional.of(read(node, path, limit));
    } catch (AccountRefused refused) {
      refused.endCommandIfMeant();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Whether the node admits this account only by a login. */
  public static boolean isStrangerTo(Place node) throws IOException {
    HttpURLConnection http = openWithoutUser(node, "/health", CONNECT_LIMIT);
    try {
      return refusalOfAccount(http) != null;
    } finally {
      http.disconnect();
    }
  }

  private static String refusalOfAccount(HttpURLConnection http) throws IOException {
    return http.getResponseCode() == HttpURLConnection.HTTP_OK
        ? null
        : http.getHeaderField(AccountRefused.HEADER);
  }

  /** The same as {@link #get}, or the reason. */
  public static JsonNode read(Place node, String path, Duration limit) throws IOException {
    boolean logsIn = node.remote().filter(RemoteAccess::isLogin).isPresent();
    HttpURLConnection http = logsIn ? open(node, path, limit) : openWithoutUser(node, path, limit);
    if (!logsIn && refusalOfAccount(http) != null) { // it may still be a user
      http.disconnect();
      http = open(node, path, limit);
      if (refusalOfAccount(http) != null) {
        throw new AccountRefused(node, address(node), refusalOfAccount(http));
      }
    }
    if (logsIn && http.getResponseCode() == HttpURLConnection.HTTP_FORBIDDEN) {
      try (InputStream refusal = http.getErrorStream()) {
        throw CommandFailure.failed(
            "the cluster refuses this login: %s; ask an administrator for a new one"
                .formatted(Json.MAPPER.readTree(refusal).path("error").asText()));
      }
    }
    try (InputStream body = http.getInputStream()) {
      if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
        throw new IOException("status " + http.getResponseCode());
      }
      return Json.MAPPER.readTree(body);
    }
  }
}
