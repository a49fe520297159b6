package dev.troupe.net;

import static dev.troupe.net.Lanes.parcel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.OpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("processes")
class LaneTlsTest {

  @TempDir private static Path folder;
  private static LaneSettings.Tls ours;
  private static LaneSettings.Tls edwards;
  private static LaneSettings.Tls otherName;
  private static LaneSettings.Tls otherAuthority;

  private Lanes lanes = connectingWithin("30 s");

  private static Lanes connectingWithin(String limit) {
    return new Lanes(
        """
        troupe.net.connect-within = %s
        pekko.remote.artery.ssl.rotating-keys-engine.ssl-context-cache-ttl = 1 ms
        """
            .formatted(limit));
  }

  /** For a test that waits until a message is given up. A first handshake may take longer. */
  private void giveUpSoon() {
    lanes.close();
    lanes = connectingWithin("1 s");
  }

  @BeforeAll
  static void issue() throws Exception {
    Authority authority = Authority.in(folder.resolve("ours"), "authority");
    ours = authority.issue("troupe");
    edwards = authority.issue("edwards", "troupe", "-keyalg Ed25519");
    otherName = authority.issue("circus");
    otherAuthority = Authority.in(folder.resolve("theirs"), "troupe").own();
  }

  @AfterEach
  void close() {
    lanes.close();
  }

  private DataLane server(LaneSettings.Tls files) {
    return lanes.open(LaneSettings.server("a", "127.0.0.1", 0).withTls(files));
  }

  private DataLane client(String name, LaneSettings.Tls files) {
    return lanes.open(LaneSettings.client(name).withTls(files));
  }

  @Test
  void peersOfOneAuthorityAndNameTalk() {
    DataLane server = server(ours);
    DataLane client = client("client", ours);
    Address me = lanes.inboxOf(client);
    client.send(lanes.inboxOf(server), new Parcel(1, new byte[1 << 20], me));
    assertThat(lanes.next().content()).hasSize(1 << 20);
    server.send(me, parcel(2));
    lanes.awaitParcel(2);
  }

  private static SSLEngine nextEngine(DataLane caller, DataLane called) {
    LanePeer peer = LanePeer.of(called.address(""));
    return caller.tls().orElseThrow().calling(peer, UnpooledByteBufAllocator.DEFAULT).engine();
  }

  @Test
  @EnabledOnOs(architectures = {"amd64", "x86_64", "aarch64"})
  void boringSslEncrypts_unlessTheSettingsChooseCiphers() {
    DataLane server = server(ours);
    DataLane client = client("client", ours);
    client.send(lanes.inboxOf(server), parcel(1));
    lanes.awaitParcel(1);
    assertThat(nextEngine(client, server)).isInstanceOf(OpenSslEngine.class);
    SslHandler answering =
        server
            .tls()
            .orElseThrow()
            .answering(InetAddress.getLoopbackAddress(), UnpooledByteBufAllocator.DEFAULT);
    assertThat(answering.engine()).isInstanceOf(OpenSslEngine.class);

    lanes.close();
    lanes =
        new Lanes(
            "pekko.remote.artery.ssl.rotating-keys-engine.enabled-algorithms = [TLS_AES_256_GCM_SHA384]");
    assertThat(nextEngine(client("choosy", ours), server).getEnabledCipherSuites())
        .containsExactly("TLS_AES_256_GCM_SHA384");
  }

  @Test
  void aKeyThatBoringSslCannotVerifyWorksOnEitherSide() {
    client("edwards", edwards).send(lanes.inboxOf(server(ours)), parcel(1));
    lanes.awaitParcel(1);
    client("rsa", ours).send(lanes.inboxOf(server(edwards)), parcel(2));
    lanes.awaitParcel(2);
  }

  @Test
  void nobodyElseGetsIn() {
    giveUpSoon();
    DataLane server = server(ours);
    Address to = lanes.inboxOf(server);
    DataLane[] strangers = {
      client("other-name", otherName),
      client("other-authority", otherAuthority),
      lanes.open(LaneSettings.client("plain")),
    };
    for (DataLane stranger : strangers) {
      stranger.send(to, parcel(1));
    }
    for (DataLane stranger : strangers) {
      lanes.await(() -> assertThat(stranger.counters().dropped()).isEqualTo(1));
    }
    assertThat(server.counters().messagesIn()).isZero();
  }

  @Test
  void callerDoesNotSpeakToStrangers() {
    giveUpSoon();
    DataLane client = client("client", ours);
    DataLane[] strangers = {server(otherName), server(otherAuthority), lanes.server("a")};
    for (DataLane stranger : strangers) {
      client.send(lanes.inboxOf(stranger), parcel(1));
    }
    lanes.await(() -> assertThat(client.counters().dropped()).isEqualTo(3));
    for (DataLane stranger : strangers) {
      assertThat(stranger.counters().messagesIn()).isZero();
    }
  }

  @Test
  void renewedFilesAreTaken() throws Exception {
    Path own = Files.createDirectories(folder.resolve("renewed"));
    LaneSettings.Tls files =
        new LaneSettings.Tls(own.resolve("cert"), own.resolve("key"), own.resolve("ca"));
    copy(otherAuthority, files);
    DataLane server = server(files);
    copy(ours, files);
    client("client", ours).send(lanes.inboxOf(server), parcel(1));
    lanes.awaitParcel(1);
  }

  private static void copy(LaneSettings.Tls from, LaneSettings.Tls to) throws Exception {
    Files.copy(from.certificate(), to.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(from.key(), to.key(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(from.ca(), to.ca(), StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  void unusableFilesAreSaidAtOnce() {
    Path none = folder.resolve("none");
    assertThatThrownBy(() -> client("client", new LaneSettings.Tls(none, none, none)))
        .hasStackTraceContaining(none.toString());
  }
}
