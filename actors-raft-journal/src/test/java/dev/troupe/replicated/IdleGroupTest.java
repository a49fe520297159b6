package dev.troupe.replicated;

import static dev.troupe.replicated.TestGroup.WAIT;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.TroupeJournal;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Acquire;
import dev.troupe.replicated.protocol.GroupMessage.Granted;
import dev.troupe.replicated.protocol.GroupMessage.Leases;
import dev.troupe.replicated.protocol.GroupMessage.ListLeases;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Singletons and the expirer of leases do not poll, and still learn what they must. */
@Tag("slow")
class IdleGroupTest {
  private static final String SETTINGS =
      """
      troupe.raft { election-timeout-min = 1500 ms, election-timeout-max = 2 s }
      troupe.replicated.check-interval = 20 ms
      """;

  @TempDir Path dir;

  @Test
  void aSingletonWithoutRequestsEndsWhenItsMembersDiskFailsForGood() {
    try (TestGroup group = new TestGroup(dir, 3, SETTINGS).startMembers()) {
      CompletableFuture<Integer> host = new CompletableFuture<>();
      CompletableFuture<Integer> ended = new CompletableFuture<>();
      Stream.of(0, 1, 2)
          .forEach(
              node ->
                  RaftSingleton.start(group.node(node), "idle", run -> idle(node, host, ended)));
      int failing = await(host);

      TroupeJournal.get(group.node(failing)).abandon();
      ReplicatedGroup other = ReplicatedGroup.get(group.node((failing + 1) % 3));
      assertThat(await(other.calls.ask(acquire("any write"), WAIT))).isInstanceOf(Granted.class);

      assertThat(ended).succeedsWithin(WAIT).isEqualTo(failing);
    }
  }

  private static Behavior<Object> idle(
      int node, CompletableFuture<Integer> began, CompletableFuture<Integer> ended) {
    began.complete(node);
    return Behaviors.receive(Object.class)
        .onSignal(
            PostStop.class,
            stop -> {
              ended.complete(node);
              return Behaviors.same();
            })
        .build();
  }

  @Test
  void aLeaseExpiresAfterATimeWithoutAny() {
    try (TestGroup group = new TestGroup(dir, 1, SETTINGS).startMembers()) {
      ReplicatedGroup leader = ReplicatedGroup.get(group.node(group.leader()));
      TestProbe<Object> clock = TestProbe.create(Adapter.toTyped(group.node(0)));
      for (String lease : new String[] {"first", "second"}) {
        clock.expectNoMessage(Duration.ofMillis(500)); // the expirer comes to rest
        assertThat(await(leader.calls.ask(acquire(lease), WAIT))).isInstanceOf(Granted.class);
        Await.asserted(
            WAIT,
            () -> {
              GroupMessage held = await(leader.calls.ask(new ListLeases(), WAIT));
              assertThat(((Leases) held).all()).isEmpty();
            });
      }
    }
  }

  private static Acquire acquire(String lease) {
    return new Acquire(lease, "owner", 1, 1, 100);
  }
}
