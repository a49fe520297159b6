package dev.troupe.raft.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.testing.OtherListener;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class LanePeerTest {

  private static final LaneSettings SETTINGS =
      new LaneSettings(
          new LaneLimits(true, 0, Duration.ofSeconds(2), 1 << 20),
          "127.0.0.1",
          "127.0.0.1",
          1024,
          Optional.empty(),
          AllowedAccounts.OWN);

  @Test
  void nothingIsSentToAPortOfAnotherAccount() throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "peer");
    try (OtherListener other = new OtherListener(0)) {
      new LanePeer(NodeLoop.of(system), SETTINGS, Runnable::run, "pekko://a", "pekko://b")
          .isAt("127.0.0.1", other.port());
      assertThat(other.nextClientSends()).isFalse();
    } finally {
      system.terminate();
    }
  }

  /** They share the thread of the lanes. */
  @Test
  void aSlowNameServerDoesNotHoldUpTheMembers() throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "peer");
    List<Runnable> elsewhere = new ArrayList<>();
    try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node.setSoTimeout(20_000);
      LanePeer peer =
          new LanePeer(NodeLoop.of(system), SETTINGS, elsewhere::add, "pekko://a", "pekko://b");
      peer.isAt("localhost", node.getLocalPort());
      peer.isAt("localhost", node.getLocalPort());
      assertThat(elsewhere).as("one question at a time").hasSize(1);
      elsewhere.get(0).run();
      node.accept().close();
    } finally {
      system.terminate();
    }
  }
}
