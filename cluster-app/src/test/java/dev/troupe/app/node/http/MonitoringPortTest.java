package dev.troupe.app.node.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.settings.BadSetting;
import dev.troupe.app.node.settings.MonitoringSettings;
import dev.troupe.app.node.settings.NodeSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two more addresses of loopback stand for other machines. */
@Timeout(120)
@Tag("node")
@Tag("cluster")
class MonitoringPortTest {
  private static final String ALLOWED = "127.0.0.2";
  private static final String STRANGER = "127.0.0.3";
  private static final Duration TIME_LIMIT = Duration.ofSeconds(4);

  @TempDir static Path folder;
  private static NodesInThisJvm node;
  private static Config config;
  private static int port;

  @BeforeAll
  static void start() {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "needs the address " + ALLOWED);
    NodesInThisJvm.configure(
        folder,
        "troupe.node.monitoring { allowed-networks = [\"%s/32\"], max-connections = 2, time-limit = %s s }"
            .formatted(ALLOWED, TIME_LIMIT.toSeconds()));
    node = new NodesInThisJvm(folder, 1, AllServices::start);
    config = NodeConfig.load(node.places().get(0).configFile());
    port = NodeSettings.of(config).httpPort() + 6;
  }

  @AfterAll
  static void stop() throws Exception {
    if (node != null) {
      node.stop();
    }
  }

  @Test
  void answersProbesAndPrometheusUnderAnyName() throws IOException {
    assertThat(ask("GET /health")).startsWith("HTTP/1.1 200").endsWith("ready\n");
    assertThat(ask("GET /health/store?from=probe")).startsWith("HTTP/1.1 200");
    assertThat(ask("GET /metrics")).contains("version=0.0.4", "troupe_raft_has_leader");
    assertThat(ask("HEAD /metrics")).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
    assertThat(send(ALLOWED, "GET /health HTTP/1.0\r\n\r\n")).contains(" 200 ");
  }

  @Test
  void hasNothingElseOfTheHttpPort() throws IOException {
    for (String path :
        List.of(
            "/",
            "/page/page.js",
            "/page/cluster/nodes",
            "/status",
            "/nodes",
            "/members",
            "/shards",
            "/commands",
            "/tree",
            "/health/../status")) {
      assertThat(ask("GET " + path)).as(path).startsWith("HTTP/1.1 404");
      assertThat(ask("POST " + path)).as(path).startsWith("HTTP/1.1 404");
    }
    assertThat(ask("POST /health")).startsWith("HTTP/1.1 405").contains("Allow: GET, HEAD");
  }

  @Test
  void onBothPortsTheBodyOfARefusedRequestStaysData() throws IOException {
    String body = "GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n";
    String last = "GET /absent HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    for (String line :
        List.of("POST /absent", "PUT /health", "POST /", "POST /members", "NONE /", "POST /%zz")) {
      String request =
          "%s HTTP/1.1\r\nHost: localhost\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(line, body.length(), body + last);
      try (Socket socket =
          new Socket(InetAddress.getLoopbackAddress(), NodeSettings.of(config).httpPort())) {
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        for (String answers : List.of(rest(socket), send(ALLOWED, request))) {
          assertThat(answers).as(line).startsWith("HTTP/1.1 ").doesNotContain(" 200 ", " 503 ");
        }
      }
    }
  }

  @Test
  void aStrangerGetsNoAnswerAndTakesNoPlace() throws IOException {
    assertThat(send(STRANGER, "GET /health HTTP/1.0\r\n\r\n")).isEmpty();
    long start = System.nanoTime();
    try (Socket one = connect(STRANGER);
        Socket two = connect(STRANGER)) {
      assertThat(rest(one) + rest(two)).isEmpty();
    }
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(TIME_LIMIT);
  }

  @Test
  @Tag("slow")
  void slowClientsKeepTheirPlacesOnlyForTheTimeLimit() throws IOException {
    long start = System.nanoTime();
    try (Socket silent = connect(ALLOWED);
        Socket dripping = connect(ALLOWED);
        Socket third = connect(ALLOWED)) {
      third.getOutputStream().write("GET /health HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      dripping.getOutputStream().write("GET /health HTTP/1.1\r\nX: ".getBytes(US_ASCII));
      dripping.setSoTimeout(200);
      boolean open = true;
      while (open) {
        assertThat(Duration.ofNanos(System.nanoTime() - start))
            .isLessThan(TIME_LIMIT.multipliedBy(5));
        boolean answered = third.getInputStream().available() > 0;
        assertThat(answered && System.nanoTime() - start < TIME_LIMIT.toNanos()).isFalse();
        open = drip(dripping);
      }
      assertThat(rest(silent)).isEmpty();
      assertThat(rest(third)).contains(" 200 ");
    }
  }

  @Test
  void isClosedByDefaultAndNamesAWrongSetting() {
    assertThat(settings("allowed-networks = []")).isEmpty();
    assertThatThrownBy(() -> settings("allowed-networks = [example]"))
        .isInstanceOf(BadSetting.class)
        .hasMessageContaining("troupe.node.monitoring.allowed-networks");
    assertThatThrownBy(() -> settings("port = " + NodeSettings.of(config).httpPort()))
        .hasMessageContaining("troupe.node.monitoring.port");
  }

  private static Optional<MonitoringSettings> settings(String line) {
    Config own = ConfigFactory.parseString("troupe.node.monitoring." + line).withFallback(config);
    return MonitoringSettings.of(own, NodeSettings.of(own));
  }

  /** False once the node has closed the connection. */
  private static boolean drip(Socket socket) throws IOException {
    try {
      socket.getOutputStream().write('x');
      return socket.getInputStream().read() >= 0;
    } catch (SocketTimeoutException stillOpen) {
      return true;
    } catch (SocketException reset) {
      return false;
    }
  }

  private static String ask(String line) throws IOException {
    return send(ALLOWED, line + " HTTP/1.1\r\nHost: troupe-0.example:7417\r\n\r\n");
  }

  private static String send(String from, String request) throws IOException {
    try (Socket socket = connect(from)) {
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return rest(socket);
    }
  }

  private static String rest(Socket socket) throws IOException {
    try {
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    } catch (SocketException reset) {
      return "";
    }
  }

  private static Socket connect(String from) throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], port));
    socket.setSoTimeout(60_000);
    return socket;
  }
}
