package dev.troupe.vmft.copy;

import dev.troupe.vmft.Entry.Arrival;
import dev.troupe.vmft.VmKryo;
import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.machine.Registers;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.Packet.Kind;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The guest's side of the gateways' sessions. It is part of the replicated state, as a virtual
 * machine's TCP stack is, so a backup knows which input it has and which output to repeat.
 */
final class NetworkCard {
  private static final int NUMBER_BITS = 40;
  private static final int ENDED_KEPT = 256;

  /**
   * What one session has come to.
   *
   * @param output from the byte with the number {@code from} on
   */
  record Traffic(long session, String node, long received, long from, List<Packet> output) {}

  private static final class Session {
    final long id;
    final String node;
    final long index;
    final Deque<Packet> unconfirmed = new ArrayDeque<>();

    /** For each open connection, the received bytes for which the gateway has no credit yet. */
    final SortedMap<Long, Integer> uncredited = new TreeMap<>();

    long received;
    long acknowledged;
    long end;

    Session(long id, String node, long index) {
      this.id = id;
      this.node = node;
      this.index = index;
    }

    /** Each gateway numbers its own connections, and the machine needs them apart. */
    long inMachine(long connection) {
      return (index << NUMBER_BITS) | connection;
    }
  }

  private final SortedMap<Long, Session> byIndex = new TreeMap<>();

  /** So that a late segment does not open its session again. */
  private final Deque<Long> ended = new ArrayDeque<>();

  private final SortedMap<Long, List<Packet>> emitted = new TreeMap<>();
  private long nextIndex;
  private int maxConnections;

  NetworkCard(int maxConnections) {
    this.maxConnections = maxConnections;
  }

  void receive(Arrival arrival, List<Input> inputs) {
    Session session = session(arrival);
    emitted.computeIfAbsent(session.index, any -> new ArrayList<>());
    while (session.acknowledged < arrival.acknowledged()) {
      session.acknowledged += session.unconfirmed.remove().size();
    }
    for (Packet packet : arrival.packets()) {
      session.received += packet.size();
      receive(session, packet, inputs);
    }
    if (arrival.isLast()) {
      session.uncredited.keySet().forEach(at -> inputs.add(new Input.Reset(session.inMachine(at))));
      byIndex.remove(session.index);
      emitted.remove(session.index);
      remember(ended, session.id);
    }
  }

  static void remember(Deque<Long> ended, long session) {
    ended.add(session);
    if (ended.size() > ENDED_KEPT) {
      ended.remove();
    }
  }

  private Session session(Arrival arrival) {
    for (Session session : byIndex.values()) {
      if (session.id == arrival.session()) {
        return session;
      }
    }
    Session opened = new Session(arrival.session(), arrival.node(), nextIndex++);
    byIndex.put(opened.index, opened);
    return opened;
  }

  private void receive(Session session, Packet packet, List<Input> inputs) {
    long at = packet.connection();
    long connection = session.inMachine(at);
    if (packet.kind() == Kind.OPEN && connections() >= maxConnections) {
      emit(session, Packet.reset(at));
    } else if (packet.kind() == Kind.OPEN || session.uncredited.containsKey(at)) {
      session.uncredited.merge(at, packet.bytes().length, Integer::sum);
      inputs.add(
          switch (packet.kind()) {
            case OPEN -> new Input.Connected(connection);
            case DATA -> new Input.Received(connection, packet.bytes());
            case FINISH -> new Input.Finished(connection);
            case CREDIT ->
                packet.isBroken()
                    ? new Input.Broken(connection)
                    : new Input.Taken(connection, packet.count());
            case CLOSE -> {
              session.uncredited.remove(at);
              yield new Input.Reset(connection);
            }
          });
    }
  }

  /** Takes a packet with the machine's number of its connection. */
  void send(Packet packet) {
    long connection = packet.connection();
    Session session = byIndex.get(connection >>> NUMBER_BITS);
    long at = connection & ((1L << NUMBER_BITS) - 1);
    if (session == null || !session.uncredited.containsKey(at)) {
      return;
    }
    emit(session, packet.on(at));
    if (packet.kind() == Kind.CLOSE) {
      session.uncredited.remove(at);
    }
  }

  /** Ends a step: gives credit for what the guest has read, and tells what has changed. */
  List<Traffic> finishStep(Machine machine) {
    for (Session session : byIndex.values()) {
      for (Map.Entry<Long, Integer> open : session.uncredited.entrySet()) {
        if (open.getValue() >= Packet.MIN_CREDIT) {
          int read = open.getValue() - machine.unread(session.inMachine(open.getKey()));
          if (read >= Packet.MIN_CREDIT) {
            emit(session, Packet.credit(open.getKey(), read));
            open.setValue(open.getValue() - read);
          }
        }
      }
    }
    List<Traffic> changed = new ArrayList<>();
    emitted.forEach((index, packets) -> changed.add(traffic(byIndex.get(index), packets)));
    emitted.clear();
    return changed;
  }

  private void emit(Session session, Packet packet) {
    session.unconfirmed.add(packet);
    session.end += packet.size();
    emitted.computeIfAbsent(session.index, any -> new ArrayList<>()).add(packet);
  }

  private static Traffic traffic(Session session, List<Packet> last) {
    long from = session.end;
    for (Packet packet : last) {
      from -= packet.size();
    }
    return new Traffic(session.id, session.node, session.received, from, last);
  }

  /** All sessions, with the output that their gateways are not known to have. */
  List<Traffic> unconfirmed() {
    return byIndex.values().stream()
        .map(session -> traffic(session, List.copyOf(session.unconfirmed)))
        .toList();
  }

  List<Long> ended() {
    return List.copyOf(ended);
  }

  int connections() {
    int count = 0;
    for (Session session : byIndex.values()) {
      count += session.uncredited.size();
    }
    return count;
  }

  void save(DataOutputStream out) throws IOException {
    out.writeInt(maxConnections);
    out.writeLong(nextIndex);
    out.writeInt(ended.size());
    for (long session : ended) {
      out.writeLong(session);
    }
    out.writeInt(byIndex.size());
    for (Session session : byIndex.values()) {
      out.writeLong(session.id);
      out.writeUTF(session.node);
      out.writeLong(session.index);
      out.writeLong(session.received);
      out.writeLong(session.acknowledged);
      out.writeLong(session.end);
      out.writeInt(session.uncredited.size());
      for (Map.Entry<Long, Integer> open : session.uncredited.entrySet()) {
        out.writeLong(open.getKey());
        out.writeInt(open.getValue());
      }
      out.writeInt(session.unconfirmed.size());
      for (Packet packet : session.unconfirmed) {
        Registers.writeBytes(out, VmKryo.CODEC.toBytes(packet));
      }
    }
  }

  /** For a card that has carried nothing. */
  void restore(DataInputStream in) throws IOException {
    maxConnections = in.readInt();
    nextIndex = in.readLong();
    for (int left = in.readInt(); left > 0; left--) {
      ended.add(in.readLong());
    }
    for (int sessions = in.readInt(); sessions > 0; sessions--) {
      Session session = new Session(in.readLong(), in.readUTF(), in.readLong());
      byIndex.put(session.index, session);
      session.received = in.readLong();
      session.acknowledged = in.readLong();
      session.end = in.readLong();
      for (int left = in.readInt(); left > 0; left--) {
        session.uncredited.put(in.readLong(), in.readInt());
      }
      for (int left = in.readInt(); left > 0; left--) {
        session.unconfirmed.add((Packet) VmKryo.CODEC.fromBytes(Registers.readBytes(in)));
      }
    }
  }
}
