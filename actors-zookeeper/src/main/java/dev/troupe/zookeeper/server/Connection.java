package dev.troupe.zookeeper.server;

import dev.troupe.zookeeper.protocol.Handshake;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Peer;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** One client's connection, as its server sees it. */
final class Connection {
  enum State {
    /** The log has not brought its handshake yet. */
    CONNECTING,
    CONNECTED,
    /** It ends behind the replies that wait. */
    CLOSING,
    CLOSED
  }

  /** The group's zxid, once the leader has confirmed it. Reads behind it wait for that state. */
  static final class Barrier {
    long zxid = Long.MAX_VALUE;
  }

  /**
   * A request without a reply yet.
   *
   * @param credentials as they were when it came
   * @param barrier null unless it must see all that was committed before it came
   */
  record Pending(int xid, Request request, Credentials credentials, Barrier barrier, long since) {}

  final long number;
  final Peer peer;
  final Handshake handshake;
  final long openedNanos;
  final long openedMillis;
  final Traffic traffic = new Traffic();

  /** In the client's order, which is that of the replies (§2.3). */
  final ArrayDeque<Pending> pending = new ArrayDeque<>();

  /** What has come before the session was confirmed. */
  final List<Packet> early = new ArrayList<>(0);

  State state = State.CONNECTING;
  Credentials credentials;
  Lease lease;
  long session;
  int timeoutMillis;
  long writesProposed;
  long writesAnswered;

  /** It has asked for something after which it ends, so no later request counts. */
  boolean saidLastWord;

  private List<Reply> outbox = new ArrayList<>();
  private final EventBacklog events;

  Connection(
      long number,
      Peer peer,
      Handshake handshake,
      long nowNanos,
      long nowMillis,
      EventBacklog events) {
    this.events = events;
    this.number = number;
    this.peer = peer;
    this.handshake = handshake;
    this.openedNanos = nowNanos;
    this.openedMillis = nowMillis;
  }

  void post(Reply reply) {
    outbox.add(reply);
    events.add(reply);
  }

  boolean hasTooManyEvents() {
    return events.isTooLong();
  }

  int posted() {
    return outbox.size();
  }

  /** Gives the posted replies to the peer. */
  void flush() {
    if (!outbox.isEmpty()) {
      peer.send(outbox);
    }
    discard();
  }

  /** Forgets the posted replies. */
  void discard() {
    outbox = new ArrayList<>();
    events.clear();
  }
}
