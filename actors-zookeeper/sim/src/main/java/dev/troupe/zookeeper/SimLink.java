package dev.troupe.zookeeper;

import dev.troupe.testkit.sim.SimNode;
import dev.troupe.zookeeper.protocol.Handshake;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Peer;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.server.ZooKeeperServer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * A client's connection to one incarnation of a member. As TCP, it delivers in order, or breaks.
 */
final class SimLink implements Peer {
  /** One direction. */
  private final class Pipe {
    private final Queue<Runnable> underWay = new ArrayDeque<>();
    private long heldUntil;
    private boolean cut;

    void carry(Runnable arrival) {
      underWay.add(arrival);
      world.after(world.oneIn(50) ? world.between(5, 60) : world.between(0, 3), this::deliver);
    }

    private void deliver() {
      if (world.now() < heldUntil) {
        world.after(heldUntil - world.now(), this::deliver);
      } else if (!cut) {
        underWay.remove().run();
      }
    }

    void hold(long nanos) {
      heldUntil = Math.max(heldUntil, world.now() + nanos);
    }
  }

  /** Counts its client's connections. */
  final int number;

  final Handshake handshake;

  /** The writes that were sent and that no member has executed, in their order. */
  final Queue<Asked> unexecuted = new ArrayDeque<>();

  /** The session that the log has given to it, or 0. */
  long session;

  private final SimEnsemble ensemble;
  private final ZooKeeperWorld world;
  private final SimClient client;
  private final SimNode member;
  private final int incarnation;
  private final Pipe up = new Pipe();
  private final Pipe down = new Pipe();
  private boolean toldOfTheEnd;

  SimLink(SimEnsemble ensemble, SimClient client, int number, String member, Handshake handshake) {
    this.ensemble = ensemble;
    this.world = ensemble.world;
    this.client = client;
    this.number = number;
    this.member = world.sim.node(member);
    this.incarnation = this.member.lives();
    this.handshake = handshake;
  }

  void open() {
    ensemble.log.opened(this);
    toMember(
        () -> {
          ensemble.accepted.add(this);
          member.tell(new ZooKeeperServer.Connect(this, handshake, List.of()));
        });
  }

  void request(List<Packet> packets) {
    toMember(
        () -> {
          ensemble.sessions.heard(this);
          member.tell(new ZooKeeperServer.Received(this, packets));
        });
  }

  /** The client closes its end, behind what it has sent. */
  void leave() {
    toMember(
        () -> {
          toldOfTheEnd = true;
          member.tell(new ZooKeeperServer.Disconnected(this));
        });
  }

  boolean memberLives() {
    return member.isUp() && member.lives() == incarnation;
  }

  /** A machine that has started again resets the connection; one without power says nothing. */
  private void toMember(Runnable arrival) {
    up.carry(
        () -> {
          if (memberLives()) {
            arrival.run();
          } else if (member.isUp() || world.oneIn(2)) {
            down.carry(() -> client.onBroken(this));
          }
        });
  }

  @Override
  public void send(List<Reply> replies) {
    long decided = ensemble.clockReadAt(member.name());
    ensemble.sessions.answered(this, decided);
    for (Reply reply : replies) { // one by one, so that it can break between any two
      down.carry(() -> client.onReply(this, reply, decided));
    }
  }

  @Override
  public void close() {
    ensemble.accepted.remove(this);
    if (!toldOfTheEnd) {
      ensemble.sessions.dropped(this);
    }
    down.carry(() -> client.onBroken(this));
  }

  /** The client learns at once that it is broken. What it has sent may still arrive. */
  void reset() {
    down.cut = true;
    client.onBroken(this);
  }

  /** Nothing arrives any more, and neither side is told. */
  void cut() {
    up.cut = true;
    down.cut = true;
  }

  void holdRequests(long nanos) {
    up.hold(nanos);
  }

  void holdReplies(long nanos) {
    down.hold(nanos);
  }

  @Override
  public String address() {
    return client.name + ":" + number;
  }

  @Override
  public String toString() {
    return address() + "@" + member.name();
  }
}
