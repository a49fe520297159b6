package dev.troupe.app.node.formation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.settings.Seeds.Seed;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pekko Discovery in its own class loader, on the Pekko of this build. */
class SeedDiscoveryTest {
  private static final int HEADER = 12;
  private static final short A = 1;
  private static final short SRV = 33;

  @TempDir Path folder;

  private List<Seed> lookUp(String service, String settings) throws Exception {
    Config config = ConfigFactory.parseString(settings);
    try (SeedDiscovery discovery = new SeedDiscovery(config, service, folder)) {
      return discovery.lookUp().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
  }

  @Test
  void seedsComeFromTheConfiguration() throws Exception {
    String settings =
        """
        pekko.discovery.method = config
        pekko.discovery.config.services.voters.endpoints = [{ host = a, port = 9002 }, { host = b }]
        """;
    assertThat(lookUp("voters", settings))
        .containsExactly(new Seed("a", 9002), new Seed("b", 7412));
  }

  @Test
  void anUnknownMethodIsABadSetting() {
    assertThatThrownBy(() -> lookUp("voters", "pekko.discovery.method = pigeons"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("pigeons");
  }

  @Test
  void seedsComeFromDnsByDefault() throws Exception {
    try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      new Thread(() -> serve(server), "dns").start();
      String settings =
          """
          pekko.io.dns.async-dns { nameservers = ["127.0.0.1:%s"], search-domains = [], ndots = 1 }
          """
              .formatted(server.getLocalPort());
      assertThat(lookUp("voters.test", settings)).containsOnly(new Seed("127.0.0.7", 7412));
      assertThat(lookUp("_cluster._tcp.voters.test", settings))
          .containsOnly(new Seed("n1.voters.test", 9002));
    }
  }

  private static void serve(DatagramSocket server) {
    try {
      while (true) {
        DatagramPacket question = new DatagramPacket(new byte[512], 512);
        server.receive(question);
        byte[] answer = answer(question.getData());
        server.send(new DatagramPacket(answer, answer.length, question.getSocketAddress()));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  /** One record for a question of type A or SRV, and none for others (RFC 1035, 4.1; RFC 2782). */
  private static byte[] answer(byte[] question) {
    int end = HEADER;
    while (question[end] != 0) {
      end += question[end] + 1;
    }
    short type = ByteBuffer.wrap(question).getShort(end + 1);
    ByteBuffer answer = ByteBuffer.allocate(512).put(question, 0, end + 5);
    answer.putShort(2, (short) 0x8180).putInt(8, 0);
    if (type == A || type == SRV) {
      ByteBuffer data = ByteBuffer.allocate(64);
      if (type == A) {
        data.put(new byte[] {127, 0, 0, 7});
      } else {
        data.putInt(0).putShort((short) 9002);
        data.put("\2n1\6voters\4test\0".getBytes(StandardCharsets.US_ASCII));
      }
      answer.putShort(6, (short) 1).putShort((short) (0xC000 | HEADER));
      answer.putShort(type).putShort((short) 1).putInt(5);
      answer.putShort((short) data.position()).put(data.flip());
    }
    byte[] bytes = new byte[answer.position()];
    answer.flip().get(bytes);
    return bytes;
  }
}
