package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LaneOfMemberTest {
  private static final String FILES = "../foundation/net/src/test/resources/dev/troupe/net/tls/";
  private static final LaneSettings.Tls PEM =
      new LaneSettings.Tls(
          Path.of(FILES + "rsa.pem"), Path.of(FILES + "rsa.key"), Path.of(FILES + "ca.pem"));
  private static final String KEY_STORES = "pekko.remote.artery.transport = tls-tcp\n";
  private static final String REMOTING_WITH_PEM =
      """
      pekko.remote.artery {
        transport = tls-tcp
        ssl.ssl-engine-provider = org.apache.pekko.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider
        ssl.rotating-keys-engine { cert-file = "%1$srsa.pem", key-file = "%1$srsa.key", ca-cert-file = "%1$sca.pem" }
      }
      """
          .formatted(FILES);

  private static Config config(String hocon) {
    return ConfigFactory.parseString(hocon).withFallback(ConfigFactory.defaultReference());
  }

  /** Only reads the settings; nothing listens. */
  private static LaneSettings onAllInterfaces(String hocon) {
    Config config = config(hocon + "\npekko.remote.artery.bind.hostname = 0.0.0.0");
    return LaneOfMember.settings(config, "127.0.0.1", "n1");
  }

  @Test
  void beyondLoopbackTheLaneDemandsTlsOrAllowedNetworks() {
    for (String unguarded : new String[] {"", KEY_STORES}) {
      assertThatThrownBy(() -> onAllInterfaces(unguarded))
          .hasMessageContainingAll("troupe.cluster.lane.tls", "troupe.net.allowed-networks");
    }
    assertThat(onAllInterfaces("troupe.net.allowed-networks = [\"10.0.0.0/8\"]").tls()).isEmpty();
    assertThat(onAllInterfaces(REMOTING_WITH_PEM).tls()).contains(PEM);
  }

  @Test
  void theLanesOwnFilesComeFirstAndAllThree() {
    String own = REMOTING_WITH_PEM + "troupe.cluster.lane.tls { key = k, ca = a }\n";
    assertThatThrownBy(() -> onAllInterfaces(own)).hasMessageContaining("all three files");
    assertThat(onAllInterfaces(own + "troupe.cluster.lane.tls.certificate = c").tls())
        .contains(new LaneSettings.Tls(Path.of("c"), Path.of("k"), Path.of("a")));
  }

  @Test
  @Tag("slow")
  void theLaneSpeaksTlsWithTheFilesOfTheRemoting() {
    String remote =
        """
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
        """;
    ActorTestKit kit = ActorTestKit.create(config(REMOTING_WITH_PEM + remote));
    try (DataLane member = DataLane.open(kit.system(), LaneOfMember.settings(kit.system(), "n1"));
        DataLane client = DataLane.open(kit.system(), LaneSettings.client("c").withTls(PEM))) {
      TestProbe<Address> inbox = kit.createTestProbe();
      Address there = member.register("inbox", Address.class, inbox.ref());
      client.send(there, there);
      inbox.expectMessage(Duration.ofSeconds(60), there);
    } finally {
      kit.shutdownTestKit();
    }
  }
}
