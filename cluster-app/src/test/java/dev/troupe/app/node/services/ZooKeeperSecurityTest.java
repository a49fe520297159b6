package dev.troupe.app.node.services;

import static dev.troupe.app.node.services.ZooKeeperUser.command;
import static dev.troupe.app.node.services.ZooKeeperUser.route;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.Watcher.Event.KeeperState.SyncConnected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.zookeeper.tree.AclRules;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with TLS that demands authentication, and ZooKeeper's own client. */
@Tag("zookeeper")
@Tag("cluster")
class ZooKeeperSecurityTest {
  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();
  private static final String ADA = "ada:her word";
  private static final String ROOT = "root:grüße";

  @TempDir static Path folder;
  private static final ZooKeeperUser user = new ZooKeeperUser();
  private static NodesInThisJvm nodes;
  private static Place node;

  @BeforeAll
  static void start() {
    NodesInThisJvm.configure(
        folder,
        """
        troupe.node.roles = [zookeeper]
        troupe.node.tls { certificate = "%1$s/ec.pem", key = "%1$s/ec.key", ca = "%1$s/ca.pem" }
        troupe.node.redis-tls { certificate = "%1$s/localhost.pem", key = "%1$s/ec.key" }
        troupe.zookeeper.auth { required = on, users = ["%2$s"], super-users = ["%3$s"] }
        """
            .formatted(PEM, digest(ADA), digest(ROOT)));
    nodes = new NodesInThisJvm(folder, 1, AllServices::start);
    node = nodes.places().get(0);
  }

  private static String digest(String secret) {
    return AclRules.digest(secret.getBytes(UTF_8)).id();
  }

  @AfterAll
  static void stop() throws Exception {
    user.closeClients();
    nodes.stop();
  }

  private static ZKClientConfig tls() {
    ZKClientConfig config = new ZKClientConfig();
    config.setProperty("zookeeper.client.secure", "true");
    config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
    config.setProperty(
        "zookeeper.ssl.trustStore.location", PEM.resolve("localhost.pem").toString());
    return config;
  }

  private static ZKClientConfig tls(String certificate, String key) throws Exception {
    String both = Files.readString(PEM.resolve(key)) + Files.readString(PEM.resolve(certificate));
    ZKClientConfig config = tls();
    Path store = Files.writeString(folder.resolve(certificate), both);
    config.setProperty("zookeeper.ssl.keyStore.location", store.toString());
    return config;
  }

  private static ZooKeeper as(String secret, ZKClientConfig config) throws Exception {
    ZooKeeper client = user.connect(node, config, SyncConnected);
    client.addAuthInfo("digest", secret.getBytes(UTF_8));
    return client;
  }

  @Test
  void aCertificateIsAnIdentityForAcls() throws Exception {
    ZooKeeper owner = user.connect(node, tls("rsa.pem", "rsa.key"), SyncConnected);
    List<ACL> acl =
        new ArrayList<>(List.of(new ACL(ZooDefs.Perms.ALL, new Id("x509", "CN=troupe"))));
    owner.create("/own", new byte[] {7}, acl, CreateMode.PERSISTENT);
    assertThat(owner.getData("/own", false, null)).containsExactly(7);

    ZooKeeper ada = as(ADA, tls());
    assertThat(ada.getChildren("/", false)).contains("own");
    assertThatThrownBy(() -> ada.getData("/own", false, null))
        .isInstanceOf(KeeperException.NoAuthException.class);
    assertThat(as(ROOT, new ZKClientConfig()).getData("/own", false, null)).containsExactly(7);
  }

  @Test
  void nobodyElseIsServed() throws Exception {
    for (ZooKeeper client :
        List.of(
            user.connect(node),
            as("ada:a guess", tls()),
            user.connect(node, tls("stranger.pem", "ec.key"), SyncConnected))) {
      assertThatThrownBy(() -> client.getChildren("/", false))
          .isInstanceOf(KeeperException.SessionClosedRequireAuthException.class);
      client.close();
    }
  }

  @Test
  void onlyASuperUserPassesTheAclsOverHttp() throws Exception {
    for (String header : List.of("Basic ?", "digest " + ADA, basic(ADA), basic("root:a guess"))) {
      assertThat(status(command(node, "/snapshot").header("Authorization", header)))
          .as(header)
          .isEqualTo(401);
    }
    HttpRequest.Builder restore =
        command(node, "/restore").POST(HttpRequest.BodyPublishers.ofByteArray(new byte[3 << 20]));
    assertThat(status(command(node, "/snapshot"))).isEqualTo(401);
    assertThat(status(restore)).isEqualTo(401);
    assertThat(status(restore.header("Authorization", basic(ROOT)))).isEqualTo(400);
    assertThat(status(command(node, "/snapshot").header("Authorization", basic(ROOT))))
        .isEqualTo(200);
  }

  @Test
  void theTreeIsShownToUsersAloneAndWithinTheAcls() throws Exception {
    as(ADA, tls()).create("/hers", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    for (String tree : List.of("/tree", "/tree.json")) {
      assertThat(user.send(route(node, tree)).headers().firstValue("WWW-Authenticate")).isPresent();
      assertThat(status(route(node, tree + "?path=/none"))).isEqualTo(401);
      assertThat(status(route(node, tree).header("Authorization", basic("ada:a guess"))))
          .isEqualTo(401);
      for (String secret : List.of(ADA, ROOT)) {
        assertThat(status(route(node, tree).header("Authorization", basic(secret)))).isEqualTo(200);
        assertThat(status(route(node, tree + "?path=/hers").header("Authorization", basic(secret))))
            .isEqualTo(403);
      }
    }
  }

  private static String basic(String secret) {
    return "Basic " + Base64.getEncoder().encodeToString(secret.getBytes(UTF_8));
  }

  private static int status(HttpRequest.Builder request) throws Exception {
    return user.send(request).statusCode();
  }
}
