package dev.troupe.zookeeper.server;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import dev.troupe.zookeeper.ZooKeeperKryo;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.machine.Applied;
import dev.troupe.zookeeper.machine.ZooKeeperMachine;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.SaslIds;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import dev.troupe.zookeeper.server.Connection.Barrier;
import dev.troupe.zookeeper.server.Connection.State;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What a server asks of its group: connections, writes, touches, and the zxid for a sync. */
final class Proposer {
  private static final int SESSIONS_IN_A_TOUCH = 8192;

  private record Touch(long proposed, List<Connection> connections) {}

  /** A call whose reply may be of no interest, as the member's own machine tells the outcome. */
  private static class Asking extends Call {
    private final Object source;
    private final Consumer<byte[]> replied;
    private final Consumer<CallFailure> failed;

    Asking(
        Kind kind,
        byte[] payload,
        Object source,
        Consumer<byte[]> replied,
        Consumer<CallFailure> failed) {
      super(kind, payload);
      this.source = source;
      this.replied = replied;
      this.failed = failed;
    }

    @Override
    public Object source() {
      return source;
    }

    @Override
    protected void onReply(byte[] reply) {
      replied.accept(reply);
    }

    @Override
    protected void onFailure(CallFailure failure) {
      failed.accept(failure);
    }
  }

  private final GroupClient group;
  private final Consumer<ZooKeeperServer.Command> self;
  private final ZooKeeperSettings settings;
  private final Supplier<ZooKeeperEvent.Limits> limits;
  private final int pieceBytes;
  private final String member;
  private final long server;
  private final Map<Long, Touch> touches = new LinkedHashMap<>();
  private List<Call> calls = new ArrayList<>();
  private long lastTouch;

  Proposer(ServerSetup setup, Consumer<ZooKeeperServer.Command> self) {
    this.group = setup.group();
    this.self = self;
    this.settings = setup.settings();
    this.limits = setup::limits;
    this.pieceBytes = setup.pieceBytes();
    this.member = setup.member();
    this.server = setup.random().nextLong();
  }

  /** Whether this start of this server has proposed an event with that number. */
  boolean is(long proposingServer) {
    return proposingServer == server;
  }

  void connect(Connection connection, byte[] password) {
    propose(
        connection,
        0,
        ZooKeeperKryo.CODEC.toBytes(
            new ZooKeeperEvent.Connected(
                new Origin(server, connection.number),
                connection.handshake.session(),
                password,
                connection.timeoutMillis,
                settings.maxSessions(),
                member,
                connection.peer.address())));
  }

  void write(Connection connection, Request.Write write) {
    long sequence = ++connection.writesProposed;
    Origin origin = new Origin(server, connection.number);
    List<Id> ids = connection.credentials.ids();
    long session = connection.session;
    byte[] whole =
        ZooKeeperKryo.CODEC.toBytes(
            new ZooKeeperEvent.Written(
                origin, session, sequence, ids, limits.get(), SaslIds.stored(write)));
    if (whole.length <= pieceBytes) {
      propose(connection, sequence, whole);
      return;
    }
    for (int from = 0; from < whole.length; from += pieceBytes) {
      int to = Math.min(whole.length, from + pieceBytes);
      byte[] bytes = Arrays.copyOfRange(whole, from, to);
      boolean last = to == whole.length;
      propose(
          connection,
          new ZooKeeperEvent.Piece(origin, session, sequence, from / pieceBytes, bytes, last));
    }
  }

  /** The group's usual limit is meant for one entry, and all pieces begin to wait together. */
  private void propose(Connection connection, ZooKeeperEvent.Piece piece) {
    long sequence = piece.sequence();
    long sessionNanos = TimeUnit.MILLISECONDS.toNanos(connection.timeoutMillis);
    calls.add(
        new Asking(
            Call.Kind.WRITE,
            ZooKeeperKryo.CODEC.toBytes(piece),
            connection,
            reply -> {},
            why -> self.accept(new ZooKeeperServer.Failed(connection, sequence, why))) {
          @Override
          public long timeLeft(long usual) {
            return Math.max(usual, sessionNanos);
          }
        });
  }

  private void propose(Connection connection, long sequence, byte[] event) {
    calls.add(
        new Asking(
            Call.Kind.WRITE,
            event,
            connection,
            reply -> {},
            why -> self.accept(new ZooKeeperServer.Failed(connection, sequence, why))));
  }

  /** Asks how far the group has come, by ReadIndex: nothing is written. */
  Barrier barrier(Connection connection) {
    Barrier barrier = new Barrier();
    calls.add(
        new Asking(
            Call.Kind.READ,
            ZooKeeperMachine.ZXID_QUERY,
            barrier,
            zxid ->
                self.accept(
                    new ZooKeeperServer.Confirmed(
                        connection, barrier, ByteBuffer.wrap(zxid).getLong())),
            why -> self.accept(new ZooKeeperServer.Failed(connection, Long.MAX_VALUE, why))));
    return barrier;
  }

  /** Tells the group that these clients live. A lost touch is made up for by the next one. */
  void touch(List<Connection> heard, long now) {
    for (int from = 0; from < heard.size(); from += SESSIONS_IN_A_TOUCH) {
      List<Connection> some =
          heard.subList(from, Math.min(heard.size(), from + SESSIONS_IN_A_TOUCH));
      some.forEach(connection -> connection.lease.asked(now));
      touches.put(++lastTouch, new Touch(now, some));
      long[] sessions = some.stream().mapToLong(connection -> connection.session).toArray();
      byte[] event =
          ZooKeeperKryo.CODEC.toBytes(new ZooKeeperEvent.Touched(server, lastTouch, sessions));
      calls.add(new Asking(Call.Kind.WRITE, event, event, reply -> {}, why -> {}));
    }
  }

  /** The member has applied a touch: renews the leases, and returns their connections. */
  List<Connection> touched(Applied.Touched applied, long now) {
    Touch touch = is(applied.server()) ? touches.remove(applied.number()) : null;
    if (touch == null) {
      return List.of();
    }
    List<Connection> open =
        touch.connections().stream().filter(one -> one.state == State.CONNECTED).toList();
    open.forEach(connection -> connection.lease.renew(touch.proposed(), now));
    return open;
  }

  /** Forgets touches that are too old to renew any lease. */
  void forgetOldTouches(long now) {
    long useless = settings.maxSessionTimeout().toNanos() / 3;
    touches.values().removeIf(touch -> now - touch.proposed() > useless);
  }

  /** Submits all that was asked for since the last time, as one batch. */
  void submit() {
    if (!calls.isEmpty()) {
      group.submit(calls);
      calls = new ArrayList<>();
    }
  }
}
