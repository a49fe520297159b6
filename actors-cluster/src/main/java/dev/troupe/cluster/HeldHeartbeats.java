package dev.troupe.cluster;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.transport.NodeBeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Holds a voter's heartbeats back until Raft's next beat, so that a peer gets one envelope for all
 * systems. Raft's part joins it only for a peer that has lately offered to take it: a node that is
 * still starting cannot.
 */
final class HeldHeartbeats implements NodeBeat.Sharer {

  /** Names Raft's piece of an envelope. The lane does not know it, so no client reaches Raft. */
  static final String RAFT = "raft-heartbeats";

  /** Longer than the time between two offers, and shorter than a node's restart. */
  static final Duration OFFER_LASTS = Duration.ofMillis(1500);

  private final NodeBeat beat;
  private final String self;
  private final NodeClock clock;
  private final Function<KryoMessage, byte[]> codec;

  // By the addresses of the peers' ActorSystems.
  private final Map<String, MemberLink> holding = new ConcurrentHashMap<>();
  private final Map<String, Long> offeredAt = new ConcurrentHashMap<>();

  HeldHeartbeats(NodeBeat beat, String self, NodeClock clock, Function<KryoMessage, byte[]> codec) {
    this.beat = beat;
    this.self = self;
    this.clock = clock;
    this.codec = codec;
  }

  void send(String peer, MemberLink link, String actor, byte[] bytes, Duration slack) {
    if (slack.compareTo(beat.interval()) < 0) {
      link.send(actor, bytes);
    } else {
      link.hold(actor, bytes, self);
      if (holding.put(peer, link) == null) {
        beat.request();
      }
    }
  }

  void onOffer(String peer) {
    long now = clock.monotonicNanos();
    offeredAt.values().removeIf(then -> now - then > OFFER_LASTS.toNanos());
    offeredAt.put(peer, now);
  }

  void deliver(Object heartbeats) {
    beat.deliver(heartbeats);
  }

  @Override
  public boolean sendAlong(String peer, KryoMessage heartbeats) {
    MemberLink link = holding.get(peer);
    Long offer = offeredAt.get(peer);
    return link != null
        && offer != null
        && clock.monotonicNanos() - offer <= OFFER_LASTS.toNanos()
        && link.sendWithHeld(RAFT, codec.apply(heartbeats));
  }

  @Override
  public void sendRest() {
    for (String peer : List.copyOf(holding.keySet())) {
      holding.remove(peer).release();
    }
  }
}
