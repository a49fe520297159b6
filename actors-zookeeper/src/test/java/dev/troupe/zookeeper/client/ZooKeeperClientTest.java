package dev.troupe.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.testkit.process.TcpRelay;
import dev.troupe.zookeeper.TestEnsemble;
import dev.troupe.zookeeper.tree.AclRules;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client's failures, at a member that admits two users. */
@Timeout(120)
class ZooKeeperClientTest {
  private static TestEnsemble ensemble;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    String users = "\"%s\", \"%s\"".formatted(digest("ann:secret"), digest("bob:other"));
    ensemble = new TestEnsemble(folder, 1, "auth { required = on, users = [" + users + "] }");
  }

  @AfterAll
  static void stop() {
    ensemble.close();
  }

  private static String digest(String secret) {
    return AclRules.digest(secret.getBytes(UTF_8)).id();
  }

  private static ClientSettings as(String secret, String address) {
    return ClientSettings.of(address)
        .withAuth(secret)
        .withSessionTimeout(TestEnsemble.LIMIT)
        .withRequestLimit(TestEnsemble.LIMIT);
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static Throwable failure(CompletionStage<?> stage) {
    return ZooKeeperFailure.unwrap(catchThrowable(() -> get(stage)));
  }

  private static Code refusal(CompletionStage<?> stage) {
    return ((ZooKeeperFailure.Refused) failure(stage)).code();
  }

  @Test
  void identitiesAndTheDefaultAclHold() {
    ClientSettings anns =
        as("ann:secret", ensemble.addresses()).withAcl(ZooDefs.Ids.CREATOR_ALL_ACL);
    assertThat(anns.toString()).doesNotContain("secret");
    try (ZooKeeperClient ann = ZooKeeperClient.open(anns);
        ZooKeeperClient bob = ZooKeeperClient.open(as("bob:other", ensemble.addresses()));
        ZooKeeperClient stranger = ZooKeeperClient.open(as("ann:wrong", ensemble.addresses()))) {
      get(ann.ensure("/own/deep", PERSISTENT));
      assertThat(refusal(bob.getData("/own/deep"))).isEqualTo(Code.NOAUTH);
      assertThat(refusal(stranger.getData("/"))).isEqualTo(Code.SESSIONCLOSEDREQUIRESASLAUTH);
      assertThat(refusal(ann.delete("/own", Znodes.ANY_VERSION))).isEqualTo(Code.NOTEMPTY);
      assertThat(refusal(ann.getData("no-slash"))).isEqualTo(Code.BADARGUMENTS);
    }
  }

  @Test
  void aCancelledWatchLeavesAnotherOnTheSameZnode() {
    ZooKeeperClient client = ZooKeeperClient.open(as("ann:secret", ensemble.addresses()));
    Watch kept = new Watch();
    Watch cancelled = new Watch();
    get(client.exists("/watched", kept));
    get(client.exists("/watched", cancelled));
    cancelled.cancel();
    get(client.create("/watched", null, PERSISTENT));
    assertThat(get(kept.fired())).isEqualTo(EventType.NodeCreated);
    assertThat(cancelled.hasFired()).isFalse();
    client.close();
    assertThat(failure(client.sync())).isInstanceOf(ZooKeeperFailure.Closed.class);
  }

  @Test
  void requestsToASilentServerAreLimitedInTimeAndNumber() {
    try (TcpRelay relay = TcpRelay.to(ensemble.port(0))) {
      relay.dropFromTarget();
      ClientSettings settings =
          as("ann:secret", "127.0.0.1:" + relay.port())
              .withRequestLimit(Duration.ofMillis(200))
              .withMaxOutstanding(1);
      try (ZooKeeperClient client = ZooKeeperClient.open(settings)) {
        assertThat(failure(client.sync())).isInstanceOf(ZooKeeperFailure.Unanswered.class);
        assertThat(failure(client.sync())).isInstanceOf(ZooKeeperFailure.Overloaded.class);
        assertThat(failure(client.whenConnected())).hasMessageContaining("no session within");
      }
    }
  }
}
