package dev.troupe.raft.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import scala.Option;

class RemotingWatchTest {

  private static final Address PEER = new Address("pekko", "links", "127.0.0.1", 7);

  /** Says what the watcher wants of it. */
  private static final class Recorded implements RemotingWatch.Connections {
    private final List<String> calls = new ArrayList<>();
    private boolean over;
    private Reachability verdict = Reachability.UNREACHABLE;

    @Override
    public Reachability reachability(Address peer) {
      return verdict;
    }

    @Override
    public boolean isOver(Address peer) {
      return over;
    }

    @Override
    public void ask(Address peer, ActorRef<Object> replyTo) {
      calls.add("ask " + peer.port().get());
    }

    @Override
    public void askBehindMessages(Address peer, ActorRef<Object> replyTo) {
      calls.add("ask behind " + peer.port().get());
    }

    @Override
    public void end(Address peer) {
      calls.add("end " + peer.port().get());
    }
  }

  private final Recorded connections = new Recorded();
  private final BehaviorTestKit<Object> watcher =
      BehaviorTestKit.create(
          RemotingWatch.Watcher.create(connections, Duration.ofSeconds(1), Duration.ofSeconds(40)),
          "watcher");

  private void watch(Address... peers) {
    watcher.run(new RemotingWatch.Watch("kv", Set.of(peers)));
  }

  private void turns(int count) {
    connections.calls.clear();
    for (int i = 0; i < count; i++) {
      watcher.run(RemotingWatch.Tick.INSTANCE);
    }
  }

  private void answer() {
    watcher.run(new ActorIdentity(PEER, Option.empty()));
  }

  @Test
  void whoAnswersNoMoreIsConnectedAnewBeforeTheNextQuestion() {
    watch(PEER);
    turns(1);
    answer();
    turns(3 + 8);
    assertThat(connections.calls).hasSize(2).containsOnly("ask 7");
    turns(1);
    assertThat(connections.calls).containsExactly("end 7", "ask 7");
    answer();
    turns(8);
    assertThat(connections.calls).containsOnly("ask 7");
  }

  @Test
  void whoAnswersIsAskedAtEveryFourthTick() {
    watch(PEER);
    for (int tick = 0; tick < 12; tick++) {
      turns(1);
      assertThat(connections.calls).hasSize(tick % 4 == 0 ? 1 : 0);
      connections.calls.forEach(probe -> answer());
    }
  }

  @Test
  void aReachableMemberIsAskedHalfAsOften() {
    connections.verdict = Reachability.REACHABLE;
    watch(PEER);
    for (int tick = 0; tick < 24; tick++) {
      turns(1);
      assertThat(connections.calls).hasSize(tick % 8 == 0 ? 1 : 0);
      connections.calls.forEach(probe -> answer());
    }
  }

  @Test
  void aNewConnectionIsGivenTwiceAsLong() {
    watch(PEER);
    answer();
    assertThat(ticksThatEnd(40)).containsExactly(8, 16, 32);
  }

  /** Counted from the first probe after an answer. */
  private List<Integer> ticksThatEnd(int count) {
    turns(3);
    List<Integer> ticks = new ArrayList<>();
    for (int tick = 0; tick < count; tick++) {
      turns(1);
      if (connections.calls.contains("end 7")) {
        ticks.add(tick);
      }
    }
    return ticks;
  }

  @Test
  void aSilentMemberKeepsItsConnectionsUntilTheClusterFindsItUnreachable() {
    connections.verdict = Reachability.REACHABLE;
    watch(PEER);
    answer();
    assertThat(ticksThatEnd(1000)).isEmpty();
    connections.verdict = Reachability.UNREACHABLE;
    turns(1);
    assertThat(connections.calls).contains("end 7");
    assertThat(watcher.getAllLogEntries())
        .singleElement()
        .matches(entry -> entry.message().endsWith(PEER + ": Pekko Cluster finds it unreachable"));
  }

  private void unreachableAndBack() {
    watch(PEER);
    answer();
    turns(1);
    connections.verdict = Reachability.REACHABLE;
    turns(1);
    answer();
  }

  @Test
  void messagesThatStallAfterAnOutageGetNewConnectionsThoughHeartbeatsPass() {
    unreachableAndBack();
    turns(8 + 39);
    assertThat(connections.calls).containsOnly("ask behind 7");
    turns(1);
    assertThat(connections.calls).containsExactly("end 7", "ask behind 7");
    turns(39);
    assertThat(connections.calls).as("the new ones get as long").containsOnly("ask behind 7");
  }

  @Test
  void messagesThatPassSlowlyAfterAnOutageKeepTheirConnections() {
    unreachableAndBack();
    for (int late = 0; late < 3; late++) {
      turns(8 + 30);
      assertThat(connections.calls).containsOnly("ask behind 7");
      answer();
    }
    turns(1000);
    assertThat(connections.calls).as("two minutes after it").containsOnly("ask 7");
  }

  @Test
  void theSilenceOfAnOutageDoesNotCountAsAStall() {
    watch(PEER);
    answer();
    turns(100);
    connections.verdict = Reachability.REACHABLE;
    turns(39);
    assertThat(connections.calls).containsOnly("ask behind 7");
  }

  @Test
  void anUnmonitoredPeerGetsThePauseOfPekkosDeathWatch() {
    connections.verdict = Reachability.UNMONITORED;
    watch(PEER);
    answer();
    assertThat(ticksThatEnd(100)).containsExactly(40, 80);
  }

  @Test
  void probesOfAnAbsentPeerBecomeRare() {
    watch(PEER);
    answer();
    turns(20_000);
    assertThat(connections.calls).hasSizeBetween(150, 250);
  }

  /** Its connection is not dead; it may not have been started yet. */
  @Test
  void whoHasNeverAnsweredIsLeftAlone() {
    watch(PEER);
    turns(100);
    assertThat(connections.calls).hasSize(25).containsOnly("ask 7");
  }

  @Test
  void whoHasLeftTheGroupIsAskedNoMore() {
    watch(PEER);
    watch();
    answer();
    turns(10);
    assertThat(connections.calls).isEmpty();
  }

  @Test
  void whoIsQuarantinedIsNotAsked() {
    watch(PEER);
    answer();
    connections.over = true;
    turns(10);
    assertThat(connections.calls).isEmpty();
  }
}
