package dev.troupe.app.node.services;

import static dev.troupe.testing.TimeFactor.dilated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.LocalHttp;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.client.ZKClientConfig;

/** Reaches the ZooKeeper of nodes as users do: by ZooKeeper's own client, and over HTTP. */
final class ZooKeeperUser {
  static final Duration LIMIT = dilated(Duration.ofSeconds(60));

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<ZooKeeper> clients = new ArrayList<>();

  /** A missing node if it does not answer. */
  static JsonNode status(Place node, String pointer) {
    return LocalHttp.get(node.http(), "/status", LIMIT)
        .map(status -> status.at(pointer))
        .orElse(MissingNode.getInstance());
  }

  static int port(Place node) {
    Await.until(() -> status(node, "/ports/zookeeper").isInt());
    return status(node, "/ports/zookeeper").asInt();
  }

  static void awaitReady(Place node) {
    Await.until(() -> status(node, "/services/zookeeper/ready").asBoolean());
  }

  static String word(Place node, String word) throws Exception {
    return FourLetterWordMain.send4LetterWord(
        "127.0.0.1", port(node), word, false, (int) LIMIT.toMillis());
  }

  ZooKeeper connect(Place node) throws Exception {
    return connect(node, new ZKClientConfig(), Watcher.Event.KeeperState.SyncConnected);
  }

  /** A client of one node, once it has come to this state. */
  ZooKeeper connect(Place node, ZKClientConfig config, Watcher.Event.KeeperState awaited)
      throws Exception {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    Watcher watcher =
        event -> {
          if (event.getState() == awaited) {
            reached.complete(null);
          }
        };
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + port(node), 40_000, watcher, config);
    clients.add(client);
    reached.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    return client;
  }

  static HttpRequest.Builder command(Place node, String name) {
    return route(node, "/commands" + name);
  }

  static HttpRequest.Builder route(Place node, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.http() + path))
        .timeout(LIMIT);
  }

  HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  void closeClients() throws InterruptedException {
    for (ZooKeeper client : clients) {
      client.close();
    }
    clients.clear();
  }
}
