package dev.troupe.vmft.copy;

import dev.troupe.vmft.Entry.Arrival;
import dev.troupe.vmft.copy.NetworkCard.Traffic;
import dev.troupe.vmft.gateway.Gateway;
import dev.troupe.vmft.protocol.Link;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.VmMessage.Detached;
import dev.troupe.vmft.protocol.VmMessage.Segment;
import dev.troupe.vmft.protocol.VmMessage.ToGateway;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The primary's ends of the gateways' sessions: input that waits for a step, and held output. */
final class Gateways {
  /** Keeps an entry of the log well below the size of a message. */
  private static final int STEP_BYTES = 128 << 10;

  private static final class Peer {
    final String node;
    final Link link;
    boolean wasHeard;

    /** The acknowledgement that the machine knows of. */
    long logged;

    Peer(String node, Link link) {
      this.node = node;
      this.link = link;
      this.logged = link.out.acknowledged();
    }
  }

  /** What may leave once the backup has the log up to {@code logEnd}. */
  private record Held(long logEnd, Peer peer, long output, long input) {}

  private record Waiting(Peer peer, List<Packet> packets, boolean isLast) {}

  private final Copy copy;
  private final SortedMap<Long, Peer> peers = new TreeMap<>();
  private final Deque<Long> ended;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private final Deque<Held> held = new ArrayDeque<>();
  private long inputBytes;

  /**
   * A new primary does not know which output has left, so it repeats what is unconfirmed (§2.2).
   */
  Gateways(Copy copy, List<Traffic> sessions, List<Long> ended) {
    this.copy = copy;
    this.ended = new ArrayDeque<>(ended);
    for (Traffic traffic : sessions) {
      Link link = new Link(traffic.session(), traffic.from(), traffic.received());
      traffic.output().forEach(link.out::add);
      link.releaseAll();
      peers.put(link.session, new Peer(traffic.node(), link));
    }
  }

  void onSegment(Segment segment) {
    Peer peer = peers.get(segment.session());
    if (peer == null) {
      if (ended.contains(segment.session()) || segment.acknowledged() > 0) {
        send(segment.node(), new Detached(copy.epoch, segment.session()));
        return;
      }
      peer = new Peer(segment.node(), new Link(segment.session(), 0, 0));
      peers.put(segment.session(), peer);
    }
    List<Packet> news = peer.link.receive(segment);
    if (!news.isEmpty()) {
      waiting.add(new Waiting(peer, news, false));
    }
    if (!peer.wasHeard) {
      peer.wasHeard = true;
      send(peer.node, peer.link.heartbeat(copy.epoch, copy.host.node()));
    }
    flush(peer);
  }

  /** The guest sees the session's connections reset. */
  void end(long session) {
    Peer peer = peers.remove(session);
    if (peer != null) {
      NetworkCard.remember(ended, session);
      waiting.add(new Waiting(peer, List.of(), true));
    }
  }

  boolean hasInput() {
    return !waiting.isEmpty();
  }

  /** The input of the next step. Acknowledgements alone are worth no step, and ride along. */
  List<Arrival> takeInput() {
    List<Arrival> arrivals = new ArrayList<>();
    for (long bytes = 0; bytes < STEP_BYTES && hasInput(); ) {
      Waiting next = waiting.remove();
      arrivals.add(arrival(next));
      for (Packet packet : next.packets()) {
        bytes += packet.size();
        inputBytes += packet.bytes().length;
      }
    }
    for (Peer peer : peers.values()) {
      if (peer.logged < peer.link.out.acknowledged()) {
        arrivals.add(arrival(new Waiting(peer, List.of(), false)));
      }
    }
    return arrivals;
  }

  private static Arrival arrival(Waiting input) {
    Peer peer = input.peer();
    peer.logged = peer.link.out.acknowledged();
    return new Arrival(
        peer.link.session, peer.node, peer.logged, List.copyOf(input.packets()), input.isLast());
  }

  /** The acknowledgement of input is output too: the gateway forgets that input. */
  void hold(List<Traffic> traffic, long logEnd) {
    for (Traffic one : traffic) {
      Peer peer = peers.get(one.session());
      if (peer != null) {
        one.output().forEach(peer.link.out::add);
        held.add(new Held(logEnd, peer, peer.link.out.end(), one.received()));
      }
    }
  }

  /** The output rule (§2.2): output leaves when the backup has the log that led to it. */
  void release(long acknowledged) {
    while (!held.isEmpty() && held.element().logEnd() <= acknowledged) {
      Held next = held.remove();
      next.peer().link.release(next.output(), next.input());
    }
    peers.values().forEach(this::flush);
  }

  void tick() {
    long timeout = copy.host.settings().ticks(copy.host.settings().gatewayTimeout());
    for (Peer peer : List.copyOf(peers.values())) {
      if (peer.link.tick() > timeout) {
        end(peer.link.session);
      } else {
        send(peer.node, peer.link.heartbeat(copy.epoch, copy.host.node()));
        flush(peer);
      }
    }
  }

  boolean isAllConfirmed() {
    return peers.values().stream().allMatch(peer -> peer.link.out.backlog() == 0);
  }

  long inputBytes() {
    return inputBytes;
  }

  private void flush(Peer peer) {
    if (peer.wasHeard) {
      peer.link.flush(copy.epoch, copy.host.node(), segment -> send(peer.node, segment));
    }
  }

  private void send(String node, ToGateway message) {
    copy.host.send(node, Gateway.name(copy.guest.id()), message);
  }
}
