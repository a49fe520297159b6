package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.craq.Item;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The port's limits and TLS, on real sockets. */
@Timeout(120)
class MemcachedPortTest {
  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();
  private static final String VERSION = "VERSION 1.6.0\r\n";

  private final Calls calls = new Calls();

  private MemcachedPort open(String settings, int port) throws IOException {
    return new MemcachedPort(
        calls.craq(), new Users(), () -> Calls.COUNTERS, Calls.settings(settings), port);
  }

  private static Socket send(SocketFactory sockets, MemcachedPort port, String text)
      throws IOException {
    Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port.port());
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    return socket;
  }

  private static Socket send(MemcachedPort port, String text) throws IOException {
    return send(SocketFactory.getDefault(), port, text);
  }

  /** Empty if the port turns the client away. */
  private static String version(SocketFactory sockets, MemcachedPort port) {
    try (Socket socket = send(sockets, port, "version\r\nquit\r\n")) {
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  @Test
  void aClientThatDoesNotReadTakesLittleMemoryAndLosesNothing() throws IOException {
    calls.value = new byte[Item.MAX_BYTES];
    try (MemcachedPort port = open("", 0);
        Socket slow = send(port, "get" + " k".repeat(100) + "\r\n")) {
      slow.shutdownOutput();
      Await.until(() -> port.bufferedBytes() > 0);

      assertThat(version(SocketFactory.getDefault(), port)).isEqualTo(VERSION);
      assertThat(port.bufferedBytes()).isLessThan(5L * Item.MAX_BYTES);
      assertThat(calls.made).hasSizeLessThan(50);

      int each = "VALUE k 4294967295 1048576\r\n\r\n".length() + Item.MAX_BYTES;
      slow.getInputStream().skipNBytes(100L * each);
      assertThat(slow.getInputStream().readAllBytes()).asString(ISO_8859_1).isEqualTo("END\r\n");
      Await.until(() -> port.bufferedBytes() == 0 && port.connections() == 0);
    }
  }

  @Test
  void manySuchClientsAreClosedAndOthersServed() throws IOException {
    calls.value = new byte[Item.MAX_BYTES];
    List<Socket> slow = new ArrayList<>();
    try (MemcachedPort port = open("max-buffer-bytes = 8 MiB", 0)) {
      for (int i = 0; i < 12; i++) {
        slow.add(send(port, "get" + (" k" + i).repeat(100) + "\r\n"));
        String call = "get k" + i;
        Await.until(() -> calls.made.contains(call));
      }
      Await.until(() -> port.connections() <= 8 && port.bufferedBytes() <= 8 << 20);

      assertThat(version(SocketFactory.getDefault(), port)).isEqualTo(VERSION);
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  @Test
  void aClientBeyondTheLimitAndASecondPortAreTold() throws IOException {
    try (MemcachedPort port = open("max-connections = 1", 0);
        Socket first = send(port, "version\r\n")) {
      first.getInputStream().skipNBytes(VERSION.length());
      try (Socket second = send(port, "")) {
        assertThat(second.getInputStream()).hasContent("ERROR Too many open connections");
      }
      assertThatThrownBy(() -> open("", port.port()).close()).isInstanceOf(BindException.class);
    }
  }

  @Test
  void beyondLoopbackNetworksOrCertificatesAreDemanded() throws IOException {
    assertThatThrownBy(() -> Calls.settings("host = \"0.0.0.0\""))
        .hasMessageContaining("demands allowed-networks, or TLS");
    assertThat(
            Calls.settings("host = \"0.0.0.0\", allowed-networks = [\"192.0.2.0/24\"]")
                .access()
                .tls())
        .isEmpty();
    String own = "certificate = \"" + PEM + "/localhost.pem\", key = \"" + PEM + "/ec.key\"";
    try (MemcachedPort port = open(own, 0)) {
      assertThat(version(tls(SslContextBuilder.forClient()), port)).isEqualTo(VERSION);
    }

    try (MemcachedPort port = open(own + ", client-ca = \"" + PEM + "/ca.pem\"", 0)) {
      SslContextBuilder known =
          SslContextBuilder.forClient()
              .keyManager(PEM.resolve("rsa.pem").toFile(), PEM.resolve("rsa.key").toFile());
      assertThat(version(tls(known), port)).isEqualTo(VERSION);
      assertThat(version(tls(SslContextBuilder.forClient()), port)).isEmpty();
      assertThat(version(SocketFactory.getDefault(), port)).doesNotContain("VERSION");
    }
  }

  private static SocketFactory tls(SslContextBuilder client) throws IOException {
    client.sslProvider(SslProvider.JDK).trustManager(PEM.resolve("localhost.pem").toFile());
    return ((JdkSslContext) client.build()).context().getSocketFactory();
  }
}
