package dev.troupe.net;

import static dev.troupe.net.Lanes.parcel;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a lane does with strangers, and with peers that do not keep up. */
@Tag("slow")
class LaneBoundsTest {

  private static final int TIMEOUT_MILLIS = 10_000;

  private static final String SETTINGS =
      """
      troupe.net {
        max-message-bytes = 100000
        max-waiting-bytes = 1000000
        max-connections = 3
        connect-within = 10 minutes
        silent-after = 10 minutes
      }
      """;

  private Lanes lanes = new Lanes(SETTINGS);

  /** A time limit is short only in a test that waits for its end. */
  private void shorten(String limit) {
    lanes.close();
    lanes = new Lanes(SETTINGS + "troupe.net." + limit);
  }

  @AfterEach
  void close() {
    lanes.close();
  }

  private static Socket call(DataLane lane) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), lane.port());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private static void hello(Socket socket, String name) throws IOException {
    ByteBuf hello =
        new LaneHello(new LanePeer(name, "", 0), 1).encode(UnpooledByteBufAllocator.DEFAULT);
    hello.readBytes(socket.getOutputStream(), hello.readableBytes());
    hello.release();
  }

  private static void sendHeartbeat(Socket socket) {
    try {
      socket.getOutputStream().write(new byte[Integer.BYTES]);
    } catch (IOException closed) {
      throw new UncheckedIOException(closed);
    }
  }

  private static boolean isClosed(Socket socket) {
    try {
      return socket.getInputStream().readAllBytes().length == 0;
    } catch (IOException reset) {
      return !reset.getMessage().contains("timed out");
    }
  }

  @Test
  void strangersAreClosedWithoutAWord() throws IOException {
    shorten("connect-within = 300 ms");
    DataLane lane = lanes.server("a");
    for (String text : new String[] {"GET / HTTP/1.1\r\n\r\n", "\0\0\0\20a stranger indeed", ""}) {
      try (Socket socket = call(lane)) {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        assertThat(isClosed(socket)).as(text).isTrue();
      }
    }
    lanes.await(() -> assertThat(lane.counters().connections()).isZero());
  }

  @Test
  void connectionsAreLimited() throws IOException {
    DataLane lane = lanes.server("a");
    try (Socket one = call(lane);
        Socket two = call(lane);
        Socket three = call(lane)) {
      for (Socket socket : new Socket[] {one, two, three}) {
        hello(socket, "client-" + socket.getLocalPort());
        assertThat(socket.getInputStream().read()).isZero(); // a hello begins with its length
      }
      try (Socket four = call(lane)) {
        assertThat(isClosed(four)).isTrue();
      }
    }
  }

  @Test
  void peerThatTakesNothingIsClosed() throws IOException {
    shorten("silent-after = 600 ms");
    DataLane lane = lanes.server("a");
    try (Socket socket = call(lane)) {
      hello(socket, "glutton");
      assertThat(socket.getInputStream().read()).isZero();
      lanes.often(() -> sendHeartbeat(socket));
      Address to = new Address("glutton", "", 0, "inbox");
      lanes.await(
          () -> {
            for (int i = 0; i < 10; i++) {
              lane.send(to, new Parcel(i, new byte[90_000], to));
            }
            assertThat(lane.counters().connections()).isZero();
          });
    }
  }

  @Test
  void silentPeerIsClosed() throws IOException {
    shorten("silent-after = 600 ms");
    DataLane lane = lanes.server("a");
    try (Socket socket = call(lane)) {
      hello(socket, "sleeper");
      assertThat(socket.getInputStream().read()).isZero();
      lanes.await(() -> assertThat(lane.counters().connections()).isZero());
    }
  }

  @Test
  void peerThatAnnouncesTooMuchIsClosed() throws IOException {
    DataLane lane = lanes.server("a");
    try (Socket socket = call(lane)) {
      hello(socket, "boaster");
      socket.getOutputStream().write(new byte[] {0x7f, 0, 0, 0});
      lanes.await(() -> assertThat(lane.counters().connections()).isZero());
    }
  }

  @Test
  void whatWaitsForAPeerIsLimited() throws IOException {
    shorten("connect-within = 2 s"); // what waits is given up after twice as long
    DataLane lane = lanes.server("a");
    try (ServerSocket mute = new ServerSocket(0)) { // takes connections, and says nothing
      Address to = new Address("mute", "127.0.0.1", mute.getLocalPort(), "inbox");
      for (int i = 0; i < 20; i++) {
        lane.send(to, new Parcel(i, new byte[90_000], to));
      }
      assertThat(lane.counters().waitingBytes()).isBetween(1_000_000L, 1_100_000L);
      assertThat(lane.counters().dropped()).isEqualTo(8);
      assertThat(lane.isCongested(to)).isTrue();
      lanes.await(() -> assertThat(lane.counters().waitingBytes()).isZero());
      assertThat(lane.isCongested(to)).isFalse();
      lanes.await(() -> assertThat(lane.counters().dropped()).isEqualTo(20));
    }
  }

  @Test
  void tooLargeMessageIsNotSent() {
    DataLane lane = lanes.server("a");
    Address to = lanes.inboxOf(lanes.server("b"));
    lane.send(to, new Parcel(1, new byte[100_000], to));
    lane.send(to, parcel(2));
    lanes.awaitParcel(2);
    assertThat(lane.counters().dropped()).isEqualTo(1);
  }

  @Test
  void badSettingsAreNamed() {
    assertThatThrownBy(
            () ->
                LaneLimits.of(
                    ConfigFactory.parseString("troupe.net.threads = 0")
                        .withFallback(ConfigFactory.load())))
        .hasMessageContaining("troupe.net.threads");
    assertThatThrownBy(() -> LaneSettings.client("")).hasMessageContaining("name of a process");
    assertThatThrownBy(() -> new Address("n", "h", 70_000, "a")).hasMessageContaining("port");
  }
}
