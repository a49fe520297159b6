package dev.troupe.vmft.gateway;

import dev.troupe.vmft.GuestStatus.Endpoint;
import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.HypervisorInput;
import dev.troupe.vmft.protocol.Link;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.Packet.Kind;
import dev.troupe.vmft.protocol.VmMessage.Detached;
import dev.troupe.vmft.protocol.VmMessage.Segment;
import dev.troupe.vmft.protocol.VmMessage.ToCopy;
import dev.troupe.vmft.protocol.VmMessage.ToGateway;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * A guest's port on one node. It holds the clients' sockets over a takeover, as the network does in
 * the paper (§2.2): it keeps input until that is acknowledged, and drops output that it has seen.
 */
public final class Gateway extends AbstractBehavior<GatewayInput> {
  /** With so much input unacknowledged no client is read, until half of it is. */
  private static final int BACKLOG_BYTES = 2 << 20;

  public record Decided(Guest guest) implements GatewayInput {}

  public record Listening(Endpoint endpoint) implements GatewayInput {}

  public record Accepted(long connection, Ports.Socket socket) implements GatewayInput {}

  public record FromClient(Packet packet) implements GatewayInput {}

  private enum Signal implements GatewayInput {
    TICK,
    FLUSH
  }

  private enum State {
    /** The guest does not run, and the port is closed. */
    CLOSED,
    /** It looks for the primary of the newest epoch, and keeps the clients' input. */
    SWITCHING,
    CONNECTED
  }

  private final Host host;
  private final Ports ports;
  private final ActorRef<HypervisorInput> hypervisor;
  private final SortedMap<Long, Ports.Socket> sockets = new TreeMap<>();
  private State state = State.CLOSED;
  private Guest guest;
  private Link link;
  private Runnable closePort = () -> {};
  private boolean isFlushDue;
  private boolean isHeld;

  private Gateway(
      ActorContext<GatewayInput> context,
      Host host,
      Ports ports,
      ActorRef<HypervisorInput> hypervisor,
      Guest guest) {
    super(context);
    this.host = host;
    this.ports = ports;
    this.hypervisor = hypervisor;
    this.guest = guest;
    beginSession();
    host.network().register(name(guest.id()), ToGateway.class, context.getSelf());
  }

  public static String name(long guest) {
    return "vm-gateway-" + Long.toHexString(guest);
  }

  public static Behavior<GatewayInput> create(
      Host host, Ports ports, ActorRef<HypervisorInput> hypervisor, Guest guest) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
          return Behaviors.setup(context -> new Gateway(context, host, ports, hypervisor, guest));
        });
  }

  @Override
  public Receive<GatewayInput> createReceive() {
    return newReceiveBuilder()
        .onMessage(FromClient.class, this::onFromClient)
        .onMessage(Segment.class, this::onSegment)
        .onMessageEquals(Signal.FLUSH, this::flush)
        .onMessage(Accepted.class, this::onAccepted)
        .onMessageEquals(Signal.TICK, this::onTick)
        .onMessage(Detached.class, this::onDetached)
        .onMessage(Decided.class, decided -> onRecord(decided.guest()))
        .onMessage(Listening.class, this::onListening)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  private Behavior<GatewayInput> onRecord(Guest now) {
    Guest before = guest;
    guest = now;
    if (!now.is(Phase.RUNNING)) {
      close();
    } else if (state == State.CLOSED) {
      closePort = ports.listen(now.spec(), getContext().getSelf());
      state = State.SWITCHING;
    } else if (now.epoch() > before.epoch()) {
      if (now.course().boot() > before.course().boot()) {
        beginSession(); // the guest has lost its memory, and knows none of these clients
      }
      state = State.SWITCHING;
      sendHeartbeat();
    }
    return this;
  }

  private Behavior<GatewayInput> onListening(Listening listening) {
    hypervisor.tell(new HypervisorInput.Listening(guest.id(), listening.endpoint()));
    return this;
  }

  private Behavior<GatewayInput> onAccepted(Accepted accepted) {
    if (state == State.CLOSED) {
      accepted.socket().deliver(Packet.reset(accepted.connection()));
      return this;
    }
    sockets.put(accepted.connection(), accepted.socket());
    if (isHeld) {
      accepted.socket().hold(true);
    }
    boolean isFirst = link.out.end() == 0;
    forward(Packet.of(Kind.OPEN, accepted.connection()));
    if (isFirst) {
      sendHeartbeat();
    }
    return this;
  }

  private Behavior<GatewayInput> onFromClient(FromClient message) {
    Packet packet = message.packet();
    if (socketFor(packet) != null) {
      forward(packet);
    }
    return this;
  }

  private Ports.Socket socketFor(Packet packet) {
    return packet.kind() == Kind.CLOSE
        ? sockets.remove(packet.connection())
        : sockets.get(packet.connection());
  }

  /** What waits in the mailbox leaves in the same segment. */
  private void forward(Packet packet) {
    link.out.add(packet);
    if (!isFlushDue) {
      isFlushDue = true;
      getContext().getSelf().tell(Signal.FLUSH);
    }
  }

  private Behavior<GatewayInput> flush() {
    isFlushDue = false;
    link.releaseAll();
    if (isHeld ? link.out.backlog() < BACKLOG_BYTES / 2 : link.out.backlog() > BACKLOG_BYTES) {
      isHeld = !isHeld;
      sockets.values().forEach(socket -> socket.hold(isHeld));
    }
    if (state == State.CONNECTED) {
      link.flush(guest.epoch(), host.node(), this::send);
    }
    return this;
  }

  private Behavior<GatewayInput> onSegment(Segment segment) {
    if (state == State.CLOSED || segment.epoch() != guest.epoch()) {
      return this;
    }
    if (segment.session() != link.session) {
      send(new Detached(guest.epoch(), segment.session()));
      return this;
    }
    for (Packet packet : link.receive(segment)) {
      Ports.Socket socket = socketFor(packet);
      if (socket != null) {
        socket.deliver(packet);
      }
    }
    if (state == State.SWITCHING) {
      state = State.CONNECTED;
      link.out.rewind();
    }
    return flush();
  }

  private Behavior<GatewayInput> onDetached(Detached detached) {
    if (detached.epoch() == guest.epoch() && detached.session() == link.session) {
      beginSession();
    }
    return this;
  }

  private Behavior<GatewayInput> onTick() {
    if (link.tick() > host.settings().timeout() && state == State.CONNECTED) {
      state = State.SWITCHING;
    }
    sendHeartbeat();
    return flush();
  }

  /** A gateway that never had a client costs the primary nothing. */
  private void sendHeartbeat() {
    if (link.out.end() > 0) {
      send(link.heartbeat(guest.epoch(), host.node()));
    }
  }

  private void send(ToCopy message) {
    host.send(guest.pair().primary().node(), Host.nameOfCopy(guest.id()), message);
  }

  private void beginSession() {
    sockets.forEach((connection, socket) -> socket.deliver(Packet.reset(connection)));
    sockets.clear();
    link = new Link(host.random().nextLong(), 0, 0);
  }

  private void close() {
    if (state != State.CLOSED) {
      state = State.CLOSED;
      closePort.run();
      beginSession();
    }
  }

  private Behavior<GatewayInput> onStop() {
    host.network().unregister(name(guest.id()));
    close();
    return this;
  }
}
