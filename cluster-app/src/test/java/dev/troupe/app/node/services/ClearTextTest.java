package dev.troupe.app.node.services;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.app.client.NodeTls;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with TLS and its ports' own settings. 127.0.0.2 stands for another machine. */
@Tag("slow")
@Tag("node")
@Tag("cluster")
class ClearTextTest {
  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();
  private static final String HERE = "127.0.0.1";
  private static final String ELSEWHERE = "127.0.0.2";
  private static final String AUTH = "AUTH secret\r\n";
  private static final Map<String, String> REQUESTS =
      Map.of(
          "redis",
          AUTH,
          "slots",
          AUTH,
          "sentinel",
          AUTH,
          "zookeeper",
          "ruok",
          "memcached",
          "version\r\n");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void otherMachinesMustSpeakTlsUnlessThatIsTurnedOff(boolean off) throws Exception {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "needs the address " + ELSEWHERE);
    Path password = Files.writeString(folder.resolve("password"), "secret");
    NodesInThisJvm.configure(
        folder,
        """
        troupe.node {
          roles = [store, gfs, zookeeper, craq], host = "0.0.0.0", redis-password-file = "%2$s"
          tls { certificate = "%1$s/ec.pem", key = "%1$s/ec.key", ca = "%1$s/ca.pem" }
        }
        troupe.zookeeper.allowed-networks = ["%3$s"]
        troupe.craq { chains = 1, memcached { host = "0.0.0.0", allowed-networks = ["%3$s"] } }
        %4$s
        """
            .formatted(PEM, password, ELSEWHERE, off ? "troupe.clients.tls-required = off" : ""));
    NodesInThisJvm nodes = new NodesInThisJvm(folder, 1, AllServices::start);
    try {
      Place node = nodes.places().get(0);
      REQUESTS.forEach(
          (port, request) -> {
            Await.until(() -> answers(HERE, node.port(port), request));
            assertThat(answers(ELSEWHERE, node.port(port), request)).as(port).isEqualTo(off);
          });
      assertThat(NodeTls.ofRedisPorts(node.configFile()).isEmpty()).isEqualTo(off);
    } finally {
      nodes.stop();
    }
  }

  private static boolean answers(String from, int port, String request) {
    try (Socket socket =
        new Socket(InetAddress.getAllByName(HERE)[0], port, InetAddress.getAllByName(from)[0], 0)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return socket.getInputStream().read() >= 0;
    } catch (IOException closed) {
      return false;
    }
  }
}
