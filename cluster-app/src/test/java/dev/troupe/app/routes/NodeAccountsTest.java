package dev.troupe.app.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreConnection;
import dev.troupe.app.place.Place;
import dev.troupe.testing.OtherAccount;
import dev.troupe.testing.OtherListener;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.exceptions.JedisConnectionException;

class NodeAccountsTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir Path folder;

  private static void callRedis(Place node) {
    assertThatThrownBy(
            () -> StoreConnection.open(Endpoint.of(node), Optional.of("secret"), LIMIT, LIMIT))
        .isInstanceOf(JedisConnectionException.class);
  }

  @Test
  void aCommandSpeaksOnlyWithTheAccountThatOwnsTheNodesFolder() throws IOException {
    try (OtherListener other = new OtherListener(0)) {
      Place node = new Place("n1", folder, other.port(), other.port(), 1);
      assertThatThrownBy(() -> NodeRoutes.open(node, "/users", LIMIT))
          .hasMessageContaining("the node's account");
      assertThatThrownBy(() -> NodeRoutes.request(node, "/members"))
          .hasMessageContaining("the node's account");
      assertThatThrownBy(() -> new ServiceClient(node, "gfs").call("/files"))
          .as("so that a command tries another node")
          .isInstanceOf(CommandFailure.class)
          .hasCauseInstanceOf(ConnectException.class);
      callRedis(node);
      assertThat(other.nextClientSends()).isFalse();

      Files.setAttribute(folder, "unix:uid", OtherAccount.UID);
      callRedis(node);
      assertThat(other.nextClientSends()).isTrue();
      assertThat(NodeRoutes.get(node, "/status", LIMIT)).isEmpty();
      assertThat(other.nextClientSends()).isTrue();
    }
  }

  @Test
  void theDataPortsMayBeThoseOfAccountsThatTheNodeAdmits() throws IOException {
    OtherAccount.assume();
    Place node = new Place("n1", folder, 1, 2, 3);
    assertThat(NodeAccounts.ofCluster(node).uids()).containsExactly(0L);
    Files.writeString(node.configFile(), "troupe.allowed-accounts = [7]");
    assertThat(NodeAccounts.ofCluster(node).uids()).containsExactlyInAnyOrder(0L, 7L);
  }
}
