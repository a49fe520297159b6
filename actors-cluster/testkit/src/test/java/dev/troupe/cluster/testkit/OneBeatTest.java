package dev.troupe.cluster.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.RemotingCounters;
import dev.troupe.net.Address;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two real voters, whose only messages are the heartbeats of Raft and of this test. */
@Tag("slow")
@Timeout(180)
@Tag("cluster")
class OneBeatTest {
  private static final String INBOX = "inbox";
  private static final int ROUNDS = 20;

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(2)
          .config(Parcel.SETTING)
          .config("pekko.actor.testkit.typed.single-expect-default = 60s")
          .with(system -> ClusterNode.get(system).masters());

  @Test
  void aFollowersAnswersToRaftTravelWithItsOtherHeartbeats() {
    String leads = cluster.mastersNode();
    ClusterNode leader = cluster.on(leads, ClusterNode::get);
    ClusterNode follower = cluster.on(leads.equals("n1") ? "n2" : "n1", ClusterNode::get);
    TestProbe<Parcel> inbox = TestProbe.create(leader.system());
    Address address = leader.network().register(INBOX, Parcel.class, inbox.ref());
    RemotingCounters before = leader.remotingCounters();

    // A busy machine makes Raft ask for prompt answers for a while.
    int sent = 0;
    while (leader.remotingCounters().messagesIn() - before.messagesIn() < sent + ROUNDS) {
      follower.network().sendWithBeat(address, Parcel.note(++sent), Duration.ofMinutes(1));
      assertThat(inbox.receiveMessage().number()).isEqualTo(sent);
    }

    assertThat(leader.remotingCounters().dropped()).isEqualTo(before.dropped());
  }
}
