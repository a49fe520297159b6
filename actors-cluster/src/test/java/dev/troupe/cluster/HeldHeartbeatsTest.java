package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.transport.NodeBeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One voter's link to another, with the test in the place of Raft, of Artery and of the clock. */
class HeldHeartbeatsTest implements NodeBeat, NodeClock {
  private static final String PEER = "pekko://s@peer:1";
  private static final String SELF = "pekko://s@self:1";
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final KryoMessage OF_RAFT = new MastersAt("any", 1);
  private static final RemotingLimits LIMITS =
      new RemotingLimits(1 << 20, 1 << 20, 1 << 20, 16 << 10, Duration.ofSeconds(2));

  private final List<Envelope> sent = new ArrayList<>();
  private final MemberLink link =
      new MemberLink(
          new MemberLink.World(LIMITS, new RemotingMeter(), null, Runnable::run, never -> {}),
          1,
          sent::add);
  private final HeldHeartbeats held = new HeldHeartbeats(this, SELF, this, any -> new byte[1]);
  private int requests;
  private long now;

  private void heartbeat(String actor) {
    held.send(PEER, link, actor, new byte[1], INTERVAL);
  }

  /** Returns whether Raft's heartbeats were taken along. */
  private boolean beat() {
    boolean taken = held.sendAlong(PEER, OF_RAFT);
    held.sendRest();
    return taken;
  }

  private List<List<String>> envelopes() {
    return sent.stream()
        .map(one -> one.pieces().stream().map(Envelope.Piece::actor).toList())
        .toList();
  }

  @Test
  void oneEnvelopeCarriesTheHeartbeatsOfAllSystems() {
    held.onOffer(PEER);
    heartbeat("petal");
    heartbeat("gfs");
    assertThat(sent).isEmpty();
    assertThat(requests).isEqualTo(1);

    assertThat(beat()).isTrue();

    assertThat(envelopes()).containsExactly(List.of("petal", "gfs", HeldHeartbeats.RAFT));
    assertThat(beat()).as("with nothing to share").isFalse();
  }

  @Test
  void aPeerWithoutARecentOfferGetsNothingOfRaftInAnEnvelope() {
    heartbeat("petal");
    assertThat(beat()).isFalse();

    held.onOffer(PEER);
    now += HeldHeartbeats.OFFER_LASTS.toNanos() + 1;
    heartbeat("petal");
    assertThat(beat()).isFalse();

    assertThat(envelopes()).containsExactly(List.of("petal"), List.of("petal"));
  }

  @Test
  void anyOtherMessageTakesTheHeldOnesAlongInTheirOrder() {
    held.onOffer(PEER);
    heartbeat("petal");
    link.send("lock", new byte[1]);
    link.send("lock", new byte[1]);

    assertThat(beat()).isFalse();
    assertThat(envelopes()).containsExactly(List.of("petal", "lock"), List.of("lock"));
    assertThat(sent).extracting(Envelope::beatsAt).containsExactly(SELF, null);
  }

  @Test
  void aStalledRaftHoldsNoSystemUpBeyondItsNextHeartbeat() {
    heartbeat("petal");
    heartbeat("petal");
    assertThat(envelopes()).containsExactly(List.of("petal", "petal"));
  }

  @Test
  void aHeartbeatDoesNotWaitForBeatsThatAreFurtherApartThanItsSlack() {
    held.send(PEER, link, "petal", new byte[1], INTERVAL.minusMillis(1));
    assertThat(envelopes()).containsExactly(List.of("petal"));
  }

  @Test
  void raftDoesNotWaitBehindAFullWindow() {
    held.onOffer(PEER);
    for (int i = 0; i < MemberLink.WINDOW / MemberLink.MIN_WEIGHT; i++) {
      link.send("lock", new byte[1]);
    }
    heartbeat("petal");
    assertThat(beat()).isFalse();
  }

  @Override
  public Duration interval() {
    return INTERVAL;
  }

  @Override
  public void share(Sharer sharer) {}

  @Override
  public void request() {
    requests++;
  }

  @Override
  public void deliver(Object heartbeats) {}

  @Override
  public long monotonicNanos() {
    return now;
  }

  @Override
  public long wallMillis() {
    return 0;
  }
}
