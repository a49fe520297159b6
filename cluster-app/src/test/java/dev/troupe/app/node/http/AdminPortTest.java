package dev.troupe.app.node.http;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import dev.troupe.app.backup.LiveCluster;
import dev.troupe.app.login.AdminFile;
import dev.troupe.app.login.AdminTunnel;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodeRuntime;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.Unhurried;
import dev.troupe.app.node.settings.InitTest;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.StatusClient;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.tls.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node of {@code troupe init}, as the administrator's folder and strangers reach it. */
@Tag("slow")
@Tag("node")
@Tag("cluster")
public class AdminPortTest {
  private static final Duration LIMIT = dilated(Duration.ofMinutes(1));
  @TempDir private static Path top;
  private static NodeRuntime node;
  private static KnownCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    String init = "init 127.0.0.1 --with s3 --base-port " + Ports.freeBase(1);
    InitTest.run(0, init, "--out", top);
    InitTest.run(0, init, "--out", top.resolve("other"));
    node = startNode(top);
    cluster = AdminFile.cluster(top.resolve("admin/admin.conf")).orElseThrow();
  }

  /** Runs the only node of a folder of {@code init} in this JVM, and waits until it is well. */
  public static NodeRuntime startNode(Path top) throws Exception {
    Config config = NodesInThisJvm.load(top.resolve("n1/node.conf"));
    CompletableFuture<Void> serves = new CompletableFuture<>();
    NodeRuntime node =
        new NodeRuntime(
            config, NodeSettings.of(config), AllServices::start, chosen -> serves.complete(null));
    new Thread(
            () -> {
              try {
                node.run();
              } catch (Exception e) {
                serves.completeExceptionally(e);
              }
            })
        .start();
    serves.get(3, TimeUnit.MINUTES);
    KnownCluster cluster = AdminFile.cluster(top.resolve("admin/admin.conf")).orElseThrow();
    Unhurried.until(() -> new ClusterView(new StatusClient().ask(cluster)).exitCode() == 0);
    return node;
  }

  @AfterAll
  static void stop() {
    node.stop();
  }

  private static String admin(int status, String line) {
    return InitTest.run(status, line, "--config", top.resolve("admin"));
  }

  @Test
  void commandsReachEachKindOfPort() {
    assertThat(admin(0, "status --json")).contains(top.resolve("n1/data").toString());
    assertThat(admin(0, "shards")).contains("kv");
    assertThat(admin(0, "users list")).contains("admin");
    admin(0, "kv put a b --timeout 60");
    admin(0, "gfs ls /");
    admin(0, "zk create /a b");
    assertThat(admin(2, "down")).contains("troupe down --config node.conf");
  }

  @Test
  void aBackupMissesNeitherCertificatesNorGateways() {
    assertThat(LiveCluster.ask(cluster).roles()).contains("gfs").doesNotContain("tls", "s3");
  }

  @Test
  void anotherClustersFolderIsToldWhy() {
    assertThat(InitTest.run(4, "status", "--config", top.resolve("other/admin")))
        .contains("SSLHandshakeException");
  }

  @Test
  void withoutACertificateEveryRouteNeedsALogin() throws IOException {
    ClientTls tls = ClientTls.trusting(top.resolve("admin/ca.pem"));
    int port = cluster.remote().orElseThrow().port();
    for (String path : List.of("/status", "/nodes", "/metrics", "/health", "/", "/gfs/stat")) {
      assertThat(get(tls.connect(Place.LOOPBACK, port, LIMIT, LIMIT), path, "localhost", ""))
          .startsWith("HTTP/1.1 401");
    }
  }

  @Test
  void theTunnelKeepsThePagesGuards() throws IOException {
    String user = Files.readString(top.resolve("admin/admin.user")).strip();
    String login =
        "Authorization: Basic "
            + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8))
            + "\r\n";
    try (AdminTunnel tunnel =
        new AdminTunnel(cluster.places(), 0, AllowedAccounts.OWN, warning -> {})) {
      new Thread(
              new FutureTask<Void>(
                  () -> {
                    tunnel.run();
                    return null;
                  }))
          .start();
      assertThat(get(browser(tunnel), "localhost", login))
          .startsWith("HTTP/1.1 200")
          .contains("n1");
      assertThat(get(browser(tunnel), "localhost", "")).startsWith("HTTP/1.1 401");
      assertThat(get(browser(tunnel), "example.org", login)).startsWith("HTTP/1.1 403");
    }
  }

  private static Socket browser(AdminTunnel tunnel) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), tunnel.port());
  }

  private static String get(Socket socket, String host, String headers) throws IOException {
    return get(socket, "/page/cluster/nodes", host, headers);
  }

  private static String get(Socket socket, String path, String host, String headers)
      throws IOException {
    try (socket) {
      socket.setSoTimeout((int) LIMIT.toMillis());
      String request =
          "GET "
              + path
              + " HTTP/1.1\r\nHost: "
              + host
              + "\r\nConnection: close\r\n"
              + headers
              + "\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
