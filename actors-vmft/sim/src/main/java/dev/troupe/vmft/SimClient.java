package dev.troupe.vmft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.vmft.gateway.Gateway;
import dev.troupe.vmft.gateway.Ports;
import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.Packet.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.actor.typed.ActorRef;

/** A client on one connection to a gateway, in the place of a socket. */
final class SimClient implements Ports.Socket {
  private record Request(long boot, long highestSeen) {}

  private final VmWorld world;
  private final long number;
  private final String node;
  private final int incarnation;
  private final ActorRef<GatewayInput> gateway;
  private final Deque<Request> unanswered = new ArrayDeque<>();
  private final StringBuilder text = new StringBuilder();
  private int taken;
  private boolean isClosed;

  boolean isFinished;
  boolean isHeld;
  boolean wasClosedByGateway;
  int asked;
  int answered;
  long lastCount;

  /** Connects to a node whose port is open. */
  SimClient(VmWorld world, long number, String node) {
    this.world = world;
    this.number = number;
    this.node = node;
    this.incarnation = world.sim.node(node).lives();
    this.gateway = world.gateway(node).orElseThrow();
    tell(new Gateway.Accepted(number, this));
  }

  /** A connection ends with its gateway's node. */
  boolean isOpen() {
    SimNode there = world.sim.node(node);
    return !isClosed && there.isUp() && there.lives() == incarnation;
  }

  boolean isWaiting() {
    return isOpen() && (isFinished || !unanswered.isEmpty());
  }

  void ask(int requests) {
    long boot = world.guest().course().boot();
    for (int i = 0; i < requests; i++) {
      unanswered.add(new Request(boot, world.judge.highest(boot)));
    }
    asked += requests;
    send(Packet.data(number, "\n".repeat(requests).getBytes(UTF_8)));
  }

  /** Sends no more, and waits for the guest to close. */
  void finish() {
    isFinished = true;
    send(Packet.of(Kind.FINISH, number));
  }

  void reset() {
    send(Packet.of(Kind.CLOSE, number));
    isClosed = true;
  }

  void send(Packet packet) {
    tell(new Gateway.FromClient(packet));
  }

  private void tell(GatewayInput message) {
    if (isOpen()) {
      gateway.tell(message);
    }
  }

  @Override
  public void deliver(Packet packet) {
    if (!isOpen() || Sim.isUnwinding()) {
      return;
    }
    if (packet.kind() == Kind.CLOSE) {
      isClosed = true;
      wasClosedByGateway = !isFinished || !unanswered.isEmpty();
      world.require(
          packet.isReset() || !wasClosedByGateway,
          "a clean end comes only after all answers",
          number);
    }
    text.append(new String(packet.bytes(), UTF_8));
    for (int end = text.indexOf("\n"); end >= 0; end = text.indexOf("\n")) {
      onAnswer(text.substring(0, end));
      text.delete(0, end + 1);
    }
    taken += packet.bytes().length;
    if (taken >= Packet.MIN_CREDIT) {
      send(Packet.credit(number, taken));
      taken = 0;
    }
  }

  @Override
  public void hold(boolean now) {
    isHeld = now;
  }

  private void onAnswer(String line) {
    long boot = world.invariants.bootOf(number);
    long count = world.judge.onAnswer(boot, line);
    Request request = unanswered.poll();
    world.require(request != null, "a request has one answer", line);
    world.require(count > lastCount, "a connection's answers keep their order", line);
    if (request != null && request.boot() == boot) {
      world.require(count > request.highestSeen(), "a request follows the answers before it", line);
    }
    lastCount = count;
    answered++;
  }
}
