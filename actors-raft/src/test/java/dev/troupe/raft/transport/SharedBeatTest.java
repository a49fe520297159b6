package dev.troupe.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.log.Entries;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.Test;

class SharedBeatTest implements HeartbeatHub.Links {

  private static final RaftMessage HEARTBEAT =
      new RaftMessage.AppendEntries("n1", 1, 0, 0, Entries.NONE, 0, 0);
  private static final RaftMessage ANSWER = new RaftMessage.AppendAccepted("n1", 1, 0, 0);

  private final List<String> sent = new ArrayList<>();
  private int beats;

  @Override
  public void toPeer(String peer, HeartbeatHub.Bundle bundle) {
    sent.add(peer + bundle.beats().stream().map(HeartbeatHub.Beat::group).toList());
  }

  @Override
  public void toMember(String group, MemberProtocol.Command message) {}

  @Override
  public void afterBeat() {
    beats++;
  }

  @Test
  void eachPeerGetsOneMessageWithAllHeartbeatsAndTheLatestAnswers() {
    var beat = BehaviorTestKit.create(SharedBeat.create(this, Duration.ofMillis(100)));
    beat.run(new SharedBeat.Carry("n2", "a", ANSWER));
    beat.run(new SharedBeat.Carry("n2", "a", ANSWER));
    beat.run(new SharedBeat.Carry("n3", "b", ANSWER));
    beat.run(new SharedBeat.Carry("n2", "c", HEARTBEAT));
    beat.run(new SharedBeat.Carry("n2", "d", HEARTBEAT));
    beat.runOne();
    beat.run(new SharedBeat.Carry("n2", "c", HEARTBEAT));
    beat.runOne();

    assertThat(sent).containsExactly("n2[a, c, d]", "n3[b]", "n2[c]");
  }

  @Test
  void otherSystemsGetABeatThoughNoGroupNeedsOne() {
    var beat = BehaviorTestKit.create(SharedBeat.create(this, Duration.ofMillis(100)));
    beat.run(SharedBeat.OthersWait.INSTANCE);
    assertThat(beats).isZero();

    ((Effect.TimerScheduled<?>) beat.getEffect()).send().apply();
    beat.runOne();
    beat.runOne();

    assertThat(beats).isEqualTo(1);
  }
}
