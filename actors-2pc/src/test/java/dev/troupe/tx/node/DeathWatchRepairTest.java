package dev.troupe.tx.node;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.testing.Await;
import dev.troupe.tx.ShardedEntities;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
@Timeout(240)
@Tag("cluster")
class DeathWatchRepairTest {
  private static final Duration LIMIT = dilated(Duration.ofSeconds(30));

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(1)
          .workers(2)
          .with(system -> ShardedEntities.init(system, "cell", id -> "", String::concat));

  private int watched;

  @Test
  void aWatchEndsAtANodeThatHasRestartedBeforeItsOldMemberWasRemoved() throws TimeoutException {
    TestKit probe = new TestKit(cluster.system("n1").classicSystem());
    Cluster view = Cluster.get(probe.getSystem());
    Address node = cluster.system("w1").address();
    var oldMember = Cluster.get(cluster.system("w1")).selfUniqueAddress();
    // Else a repeat of the old member's first message could count at the new one.
    watchMissingActor(probe, node);

    // The leader removes nobody while w2 is silent and not downed.
    Address silent = cluster.system("w2").address();
    List.of("w2", "w1").forEach(cluster::crash);
    cluster.real().start("w1");
    awaitAnswer(probe, node);
    for (int i = 0; i < 100; i++) {
      watchMissingActor(probe, node);
    }
    assertThat(view.state().getMembers()).anyMatch(one -> one.uniqueAddress().equals(oldMember));

    List.of(node, silent).forEach(view::down);
    cluster.real().awaitAllUp(LIMIT.multipliedBy(2));
    for (int i = 0; i < 10; i++) {
      watchMissingActor(probe, node);
    }
  }

  private static void awaitAnswer(TestKit probe, Address node) {
    TestKit asker = new TestKit(probe.getSystem());
    Await.success(
        LIMIT,
        () -> {
          asker.getSystem().actorSelection(node + "/user").tell(new Identify(1), asker.getRef());
          return asker.expectMsgClass(Duration.ofSeconds(1), ActorIdentity.class);
        });
  }

  private void watchMissingActor(TestKit probe, Address node) {
    var provider = ((ExtendedActorSystem) probe.getSystem()).provider();
    ActorRef missing = provider.resolveActorRef(node + "/user/missing-" + ++watched);
    probe.watch(missing);
    probe.expectTerminated(LIMIT, missing);
  }
}
