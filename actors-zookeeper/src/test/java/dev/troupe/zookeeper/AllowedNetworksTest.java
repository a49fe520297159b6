package dev.troupe.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.zookeeper.protocol.SessionInfo;
import io.netty.util.NetUtil;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the listed networks reach the port. */
@Timeout(120)
class AllowedNetworksTest {
  private static InetAddress address(String text) {
    return NetUtil.createInetAddressFromIpAddressString(text);
  }

  private static Config config(String network) {
    return ConfigFactory.parseString("troupe.zookeeper.allowed-networks = [\"" + network + "\"]")
        .withFallback(ConfigFactory.defaultReference());
  }

  private static ZooKeeperSettings allowing(String network) {
    return ZooKeeperSettings.of(config(network));
  }

  private static String ruok(int port, String from) throws IOException {
    try (Socket socket = new Socket(address("127.0.0.1"), port, address(from), 0)) {
      socket.getOutputStream().write("ruok".getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    } catch (SocketException reset) {
      return "";
    }
  }

  @Test
  void aStrangerGetsNeitherASessionNorAWord(@TempDir Path folder) throws Exception {
    try (TestEnsemble ensemble =
            new TestEnsemble(folder, 1, "allowed-networks = [\"127.0.0.8/30\"]");
        RawClient stranger = new RawClient(ensemble.port(0), address("127.0.0.12"));
        RawClient listed = new RawClient(ensemble.port(0), address("127.0.0.11"))) {
      assertThatThrownBy(() -> stranger.hello(0, 40_000, 0, null).granted())
          .isInstanceOfAny(EOFException.class, SocketException.class);
      long session = listed.hello(0, 40_000, 0, null).granted().session();
      assertThat(ensemble.member(0).sessions().toCompletableFuture().join())
          .map(SessionInfo::id)
          .containsExactly(session);
      assertThat(ruok(ensemble.port(0), "127.0.0.7")).isEmpty();
      assertThat(ruok(ensemble.port(0), "127.0.0.8")).isEqualTo("imok");
      assertThat(ruok(ensemble.port(0), "127.0.0.1")).isEqualTo("imok");
    }
  }

  /** No socket is opened; the addresses are those for documentation. */
  @ParameterizedTest
  @CsvSource({
    "192.0.2.0/25, 192.0.2.127, true",
    "192.0.2.0/25, 192.0.2.128, false",
    "192.0.2.7, 192.0.2.7, true",
    "192.0.2.7, 192.0.2.6, false",
    "0.0.0.0/0, 2001:db8::1, false",
    "::/0, 192.0.2.1, false",
    "2001:db8::/65, 2001:db8::7fff:0:0:1, true",
    "2001:db8::/65, 2001:db8::8000:0:0:1, false",
    "192.0.2.0/25, 198.51.100.1, true",
    "192.0.2.0/25, ::1, true",
  })
  void aNetworkAdmitsItsAddressesAndTheMembersOwn(String network, String client, boolean admitted) {
    ZooKeeperSettings settings = allowing(network);
    assertThat(settings.restrictsClients()).isTrue();
    assertThat(
            settings.allowedNetworks().networks().admit(address(client), address("198.51.100.1")))
        .isEqualTo(admitted);
  }

  /** A node reads its settings before it names its log, which would stay silent otherwise. */
  @Test
  void readingTheListStartsNoLogging() throws Exception {
    ClassLoader withoutLogging =
        new ClassLoader(getClass().getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            assertThat(name).doesNotStartWith("io.netty").doesNotStartWith("org.slf4j");
            if (!name.startsWith("dev.troupe")) {
              return super.loadClass(name, resolve);
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
              byte[] bytes = in.readAllBytes();
              return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
              throw new ClassNotFoundException(name, e);
            }
          }
        };
    Object settings =
        withoutLogging
            .loadClass(ZooKeeperSettings.class.getName())
            .getMethod("of", Config.class)
            .invoke(null, config("2001:db8::/32"));
    assertThat(settings.getClass().getMethod("restrictsClients").invoke(settings)).isEqualTo(true);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "192.0.2.0/33",
        "192.0.2/24",
        "2001:db8::/",
        "1:2:3",
        "300.0.0.1"
      })
  void whatIsNoNetworkIsRefusedAtTheStart(String text) {
    assertThatThrownBy(() -> allowing(text)).hasMessageContaining("allowed-networks");
  }
}
