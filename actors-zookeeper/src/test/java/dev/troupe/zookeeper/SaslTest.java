package dev.troupe.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.process.TcpRelay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.Configuration;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZooKeeper's own client with a JAAS file, against a member that demands authentication. */
@Tag("slow")
@Timeout(120)
class SaslTest {
  private static final String JAAS =
      """
      Server { MODULE user_kafka="grüße" user_hbase="rows" user_admin="all"; };
      Kafka { MODULE username="kafka" password="grüße"; };
      HBase { MODULE username="hbase" password="rows"; };
      Admin { MODULE username="admin" password="all"; };
      Guess { MODULE username="kafka" password="rows"; };
      Stranger { MODULE username="nobody" password="rows"; };
      """
          .replace("MODULE", "org.apache.zookeeper.server.auth.DigestLoginModule required");

  private static final List<ZooKeeper> clients = new ArrayList<>();
  private static TestEnsemble ensemble;

  private final BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    Path jaas = Files.writeString(folder.resolve("jaas.conf"), JAAS);
    Configuration.setConfiguration(
        Configuration.getInstance("JavaLoginConfig", new URIParameter(jaas.toUri())));
    String auth = "auth { required = on, sasl { jaas-file = \"%s\", super-users = [admin] } }";
    ensemble = new TestEnsemble(folder, 1, auth.formatted(jaas) + ", stall-timeout = 60 s");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    for (ZooKeeper client : clients) {
      client.close();
    }
    Configuration.setConfiguration(null);
    ensemble.close();
  }

  private ZooKeeper login(String section, int port, KeeperState expected) throws Exception {
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, section);
    config.setProperty(ZKClientConfig.ZOOKEEPER_SERVER_PRINCIPAL, "zookeeper");
    config.setProperty("zookeeper.fips-mode", "false");
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 40_000, events::add, config);
    clients.add(client);
    expect(KeeperState.SyncConnected, expected);
    return client;
  }

  private ZooKeeper login(String section) throws Exception {
    return login(section, ensemble.port(0), KeeperState.SaslAuthenticated);
  }

  private void expect(KeeperState... states) throws InterruptedException {
    for (KeeperState state : states) {
      assertThat(events.take().getState()).isEqualTo(state);
    }
  }

  private static List<ACL> acl(int perms, String user) {
    return new ArrayList<>(List.of(new ACL(perms, new org.apache.zookeeper.data.Id("sasl", user))));
  }

  @Test
  void aUserIsAnIdentityForAcls() throws Exception {
    ZooKeeper kafka = login("Kafka");
    assertThat(kafka.whoAmI())
        .containsExactly(new ClientInfo("ip", "127.0.0.1"), new ClientInfo("sasl", "kafka"));
    kafka.create("/brokers", new byte[] {7}, ZooDefs.Ids.CREATOR_ALL_ACL, PERSISTENT);
    assertThat(kafka.getACL("/brokers", null)).isEqualTo(acl(ZooDefs.Perms.ALL, "kafka"));

    ZooKeeper hbase = login("HBase");
    assertThatThrownBy(() -> hbase.getData("/brokers", false, null))
        .isInstanceOf(KeeperException.NoAuthException.class);
    kafka.setACL("/brokers", acl(ZooDefs.Perms.READ, "hbase"), -1);
    assertThat(hbase.getData("/brokers", false, null)).containsExactly(7);
    assertThatThrownBy(() -> hbase.setData("/brokers", null, -1))
        .isInstanceOf(KeeperException.NoAuthException.class);
    login("Admin").setData("/brokers", null, -1);

    kafka.multi(List.of(Op.create("/table", null, acl(ZooDefs.Perms.ALL, "hbase"), PERSISTENT)));
    hbase.setData("/table", null, -1);
  }

  @Test
  void aClientLogsInAgainBeforeItSetsItsWatches() throws Exception {
    ZooKeeper writer = login("Kafka");
    writer.create("/watched", null, ZooDefs.Ids.CREATOR_ALL_ACL, PERSISTENT);
    try (TcpRelay relay = TcpRelay.to(ensemble.port(0))) {
      ZooKeeper far = login("Kafka", relay.port(), KeeperState.SaslAuthenticated);
      far.getData("/watched", true, null);
      relay.cut();
      relay.heal();
      expect(KeeperState.Disconnected, KeeperState.SyncConnected, KeeperState.SaslAuthenticated);
      writer.setData("/watched", null, -1);
      assertThat(events.take().getPath()).isEqualTo("/watched");
      far.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Guess", "Stranger"})
  void aWrongPasswordOrNameEndsTheClient(String section) throws Exception {
    ZooKeeper client = login(section, ensemble.port(0), KeeperState.AuthFailed);
    assertThatThrownBy(() -> client.exists("/", false))
        .isInstanceOf(KeeperException.AuthFailedException.class);
  }

  @Test
  void aMemberWithoutUsersEndsTheClientToo(@TempDir Path folder) throws Exception {
    try (TestEnsemble open = new TestEnsemble(folder, 1, "")) {
      login("Kafka", open.port(0), KeeperState.AuthFailed);
    }
  }

  private static byte[] token(RawClient.Answer answer) {
    byte[] token = new byte[answer.body().getInt()];
    answer.body().get(token);
    return token;
  }

  /** The answer to the member's challenge, of hbase who asks to act as somebody. */
  private static byte[] response(RawClient client, String wanted) throws IOException {
    SaslClient sasl =
        Sasl.createSaslClient(
            new String[] {"DIGEST-MD5"},
            wanted,
            "zookeeper",
            "zk-sasl-md5",
            null,
            callbacks -> {
              for (var callback : callbacks) {
                if (callback instanceof NameCallback name) {
                  name.setName("hbase");
                } else if (callback instanceof PasswordCallback word) {
                  word.setPassword("rows".toCharArray());
                } else if (callback instanceof RealmCallback realm) {
                  realm.setText(realm.getDefaultText());
                }
              }
            });
    return sasl.evaluateChallenge(token(client.ask(OpCode.sasl, new GetSASLRequest(null))));
  }

  @Test
  void aUserWhoAsksToActAsAnotherStaysItself() throws Exception {
    try (RawClient client = RawClient.connected(ensemble.port(0))) {
      assertThat(client.ask(OpCode.sasl, new GetSASLRequest(response(client, "admin"))).error())
          .isZero();
      ByteBuffer who = client.send(RawClient.request(2, OpCode.whoAmI, new byte[0])).next().body();
      assertThat(UTF_8.decode(who).toString()).contains("hbase").doesNotContain("admin", "super");
      assertThat(client.ask(OpCode.auth, new AuthPacket(0, "x509", new byte[0])).error())
          .isEqualTo(-115);
    }
  }

  @Test
  void aDamagedResponseIsRefusedWithANullTokenAndEndsTheConnection() throws Exception {
    Random random = new Random(1);
    for (int round = 0; round < 30; round++) {
      try (RawClient client = RawClient.connected(ensemble.port(0))) {
        String whole = new String(response(client, null), UTF_8);
        String cut = whole.substring(0, random.nextInt(whole.indexOf("response=") + 40));
        RawClient.Answer answer = client.ask(OpCode.sasl, new GetSASLRequest(cut.getBytes(UTF_8)));
        assertThat(List.of(answer.error(), answer.body().getInt())).containsExactly(-124, -1);
        assertThat(client.framesUntilClosed()).isZero();
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Client { M required user_a=\"secret\"; }; | | in a section Server",
        "Server { M required useKeyTab=true; }; | | Kerberos",
        "Server { M required user_a \"secret\"; }; | | no valid JAAS file (Line 1)",
        "Server { M required user_a=\"secret\"; }; | b | sasl.super-users",
      })
  void aFileThatCannotServeIsRefusedAtTheStart(
      String text, String superUser, String reason, @TempDir Path folder) throws IOException {
    String sasl =
        "troupe.zookeeper.auth.sasl { jaas-file = \"%s\", super-users = [%s] }"
            .formatted(
                Files.writeString(folder.resolve("jaas.conf"), text),
                superUser == null ? "" : superUser);
    var config = ConfigFactory.parseString(sasl).withFallback(ConfigFactory.defaultReference());
    assertThatThrownBy(() -> ZooKeeperSettings.of(config))
        .hasMessageContaining(reason)
        .hasMessageNotContaining("secret");
  }
}
