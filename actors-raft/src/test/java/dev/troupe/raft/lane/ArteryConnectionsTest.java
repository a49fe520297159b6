package dev.troupe.raft.lane;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import dev.troupe.testkit.real.RealCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("cluster")
class ArteryConnectionsTest {
  private static final Duration LIMIT = dilated(Duration.ofMinutes(1));
  private static final String SETTINGS =
      """
      pekko.cluster.downing-provider-class = ""
      pekko.remote.artery.advanced {
        outbound-restart-backoff = 100ms
        system-message-resend-interval = 100ms
        death-watch-notification-flush-timeout = off
      }
      """;

  @Test
  void reconnectingLosesNoSystemMessageAndQuarantinesNobody(@TempDir Path folder) throws Exception {
    try (RealCluster cluster = RealCluster.of(folder, "a", "b").config(SETTINGS).start()) {
      ActorSystem<?> system = cluster.node("a").system();
      Address peer = cluster.node("b").address();
      ArteryConnections there = ArteryConnections.of(system).orElseThrow();
      ArteryConnections back = ArteryConnections.of(cluster.node("b").system()).orElseThrow();
      TestProbe<String> ended = TestProbe.create(system);
      Await.asserted(
          LIMIT, () -> assertThat(there.reachability(peer)).isEqualTo(Reachability.REACHABLE));

      cluster.cut("a", "b");
      watchMissingActor(system, peer, "during-cut", ended);
      Await.asserted(
          LIMIT, () -> assertThat(there.reachability(peer)).isEqualTo(Reachability.UNREACHABLE));
      there.end(peer);
      cluster.heal();
      ended.expectMessage(LIMIT, "during-cut");

      TestProbe<Object> answers = TestProbe.create(system);
      Await.asserted(
          LIMIT,
          () -> {
            there.askBehindMessages(peer, answers.ref());
            assertThat(answers.expectMessageClass(ActorIdentity.class).correlationId())
                .isEqualTo(peer);
          });

      for (int round = 0; round < Integer.getInteger("rounds", 5); round++) {
        watchMissingActor(system, peer, "round-" + round, ended);
        there.end(peer);
        back.end(system.address());
        ended.expectMessage(LIMIT, "round-" + round);
      }
      assertThat(there.isOver(peer)).isFalse();
      assertThat(back.isOver(system.address())).isFalse();
    }
  }

  /** The watch and the notice of the end are system messages, one each way. */
  private static void watchMissingActor(
      ActorSystem<?> system, Address peer, String name, TestProbe<String> ended) {
    system.systemActorOf(
        Behaviors.<String>setup(
            context -> {
              context.watchWith(
                  ActorRefResolver.get(system).resolveActorRef(peer + "/user/" + name), name);
              return Behaviors.monitor(String.class, ended.ref(), Behaviors.ignore());
            }),
        name,
        Props.empty());
  }
}
