package dev.troupe.zookeeper.machine;

import dev.troupe.raft.StateMachine;
import dev.troupe.zookeeper.ZooKeeperKryo;
import dev.troupe.zookeeper.backup.Restoring;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.RestoreResult;
import dev.troupe.zookeeper.protocol.SessionInfo;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.Lifetime;
import dev.troupe.zookeeper.tree.Transaction;
import dev.troupe.zookeeper.tree.WriteRules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The replicated database (§4.3): the tree and the sessions. It answers no client by the log's
 * reply. Each member's machine tells its own server instead, so that answers, watch events and
 * reads of a connection all follow the one order of the log.
 */
public final class ZooKeeperMachine implements StateMachine {
  /** Asks for the tree's zxid, as eight bytes. */
  @SuppressWarnings("MutablePublicArray") // Nobody changes it.
  public static final byte[] ZXID_QUERY = {0};

  /** Asks for a list of {@link SessionInfo}. */
  @SuppressWarnings("MutablePublicArray") // Nobody changes it.
  public static final byte[] SESSIONS_QUERY = {1};

  /** Ticks also come for TTLs, and in bursts. All sessions are looked at only once in so long. */
  private static final long CHECK_MILLIS = 100;

  private static final byte[] NO_REPLY = {};

  private final Consumer<Applied> server;
  private TreeMap<Long, Session> sessions = new TreeMap<>();
  private DataTree tree = DataTree.INITIAL;
  private Restoring restoring = Restoring.NOTHING;
  private SessionClock clock = SessionClock.startedAt(0);
  private long time;
  private long lastSession;

  public ZooKeeperMachine(Consumer<Applied> server) {
    this.server = server;
  }

  public DataTree tree() {
    return tree;
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    Object event = ZooKeeperKryo.CODEC.fromBytes(command);
    if (event instanceof ZooKeeperEvent.Written written) {
      write(written);
    } else if (event instanceof ZooKeeperEvent.Touched touched) {
      touch(touched);
    } else if (event instanceof ZooKeeperEvent.Connected connected) {
      connect(connected);
    } else if (event instanceof ZooKeeperEvent.Piece piece) {
      join(piece);
    } else {
      return ZooKeeperKryo.CODEC.toBytes(
          event instanceof ZooKeeperEvent.RestoredWithRoot whole
              ? restorePiece(whole.last(), true)
              : restorePiece((ZooKeeperEvent.Restored) event, false));
    }
    return NO_REPLY;
  }

  private void connect(ZooKeeperEvent.Connected event) {
    long id = event.session();
    if (id == 0 && sessions.size() >= event.maxSessions()) {
      tell(new Applied.Rejected(event.origin(), "the group has max-sessions sessions"));
      return;
    }
    if (id == 0) {
      // By the time too, so that a group which begins anew gives no number a second time.
      lastSession = Math.max(lastSession + 1, time << 12);
      id = lastSession;
      if (sessions.isEmpty()) { // no tick was due, so their absence shows no outage
        clock = SessionClock.startedAt(time);
      }
    } else if (!sessions.containsKey(id)
        || !MessageDigest.isEqual(sessions.get(id).password(), event.password())) {
      tell(new Applied.Unknown(event.origin()));
      return;
    }
    Session session =
        new Session(
            id,
            event.password(),
            event.timeoutMillis(),
            event.origin(),
            event.member(),
            event.client(),
            0,
            clock.at(time),
            List.of());
    sessions.put(id, session);
    tell(new Applied.Attached(session));
  }

  /**
   * FIFO client order (§2.3). A write of a connection that its client has left must not follow the
   * writes of the next one, and no write may pass a lost one of its own connection.
   */
  private boolean isNext(Session session, Origin origin, long sequence) {
    if (session == null || !session.origin().equals(origin)) {
      tell(new Applied.Rejected(origin, "its session has moved or ended"));
      return false;
    }
    if (sequence != session.written() + 1) {
      tell(new Applied.Rejected(origin, "an earlier write was lost"));
      return false;
    }
    return true;
  }

  /**
   * The pieces of a write that stays incomplete go when their session moves or ends, or when their
   * server begins its next long write. It proposes the pieces of a write in a row, so the missing
   * ones will not come. Thus the machine holds at most one write of each server.
   */
  private void join(ZooKeeperEvent.Piece piece) {
    Session session = sessions.get(piece.session());
    if (!isNext(session, piece.origin(), piece.sequence())) {
      return;
    }
    if (piece.number() != session.pieces().size()) {
      tell(new Applied.Rejected(piece.origin(), "a piece of its write was lost"));
      return;
    }
    if (piece.number() == 0) {
      forgetPiecesOf(piece.origin().server());
    }
    List<byte[]> pieces = new ArrayList<>(session.pieces());
    pieces.add(piece.bytes());
    sessions.put(session.id(), session.holding(piece.last() ? List.of() : pieces));
    if (piece.last()) {
      ByteBuffer whole = ByteBuffer.allocate(pieces.stream().mapToInt(one -> one.length).sum());
      pieces.forEach(whole::put);
      write((ZooKeeperEvent.Written) ZooKeeperKryo.CODEC.fromBytes(whole.array()));
    }
  }

  private void forgetPiecesOf(long proposer) {
    sessions.replaceAll(
        (id, one) ->
            one.origin().server() == proposer && !one.pieces().isEmpty()
                ? one.holding(List.of())
                : one);
  }

  private void write(ZooKeeperEvent.Written event) {
    Origin origin = event.origin();
    Session session = sessions.get(event.session());
    if (!isNext(session, origin, event.sequence())) {
      return;
    }
    if (event.write() instanceof Request.CloseSession) {
      commit(end(session.id()), new Applied.Answered(origin, Response.Done.OK, null));
      return;
    }
    sessions.put(session.id(), session.heardAt(clock.at(time), event.sequence()));
    WriteRules.Outcome outcome = WriteRules.apply(tree, time, event);
    Transaction done = outcome.transaction();
    if (done == null) {
      tell(new Applied.Answered(origin, outcome.response(), null));
    } else {
      commit(done, new Applied.Answered(origin, outcome.response(), done.overQuota()));
    }
  }

  private void touch(ZooKeeperEvent.Touched event) {
    long now = clock.at(time);
    for (long id : event.sessions()) {
      sessions.computeIfPresent(id, (same, session) -> session.heardAt(now, session.written()));
    }
    tell(new Applied.Touched(event.server(), event.number()));
  }

  private RestoreResult restorePiece(ZooKeeperEvent.Restored piece, boolean withRoot) {
    try {
      restoring = restoring.plus(piece, time);
      if (!piece.last()) {
        return new RestoreResult(0, "");
      }
      Transaction whole = restoring.into(tree, time, piece.limits(), withRoot);
      long made = whole.tree().root().totals().count() - tree.root().totals().count();
      restoring = Restoring.NOTHING;
      commit(whole, new Applied.Changed());
      return new RestoreResult(made, "");
    } catch (IOException refused) {
      restoring = restoring.id() == piece.restore() ? Restoring.NOTHING : restoring;
      return new RestoreResult(0, String.valueOf(refused.getMessage()));
    }
  }

  private Transaction end(long session) {
    sessions.remove(session);
    Transaction ending = Transaction.after(tree, time);
    tree.ephemeralsOf(session).forEach(ending::delete);
    return ending;
  }

  private void commit(Transaction transaction, Applied.Cause cause) {
    tree = transaction.tree();
    server.accept(new Applied(tree, transaction.changes(), cause));
  }

  private void tell(Applied.Cause cause) {
    server.accept(new Applied(tree, List.of(), cause));
  }

  @Override
  public void newLeader(long timeMillis) {
    renewAll(timeMillis);
  }

  /** No client could be heard for a while, so each gets its whole timeout anew. */
  private void renewAll(long logTime) {
    long now = clock.at(logTime);
    sessions.replaceAll((id, session) -> session.heardAt(now, session.written()));
  }

  /** Sessions expire only here: the stamps of other entries do not show that the group serves. */
  @Override
  public void tick(long timeMillis) {
    if (clock.showsOutage(time)) {
      renewAll(time);
    }
    long before = clock.served();
    clock = clock.tickedAt(time);
    long now = clock.served();
    if (now / CHECK_MILLIS == before / CHECK_MILLIS) {
      return;
    }
    for (Session due : sessions.values().stream().filter(s -> s.deadline() <= now).toList()) {
      commit(end(due.id()), new Applied.Expired(due.id()));
    }
  }

  @Override
  public void advanceTime(long timeMillis) {
    time = timeMillis;
    while (!tree.deadlines().isEmpty() && tree.deadlines().first().time() <= time) {
      Transaction reaping = Transaction.after(tree, time);
      reaping.delete(tree.deadlines().first().path());
      commit(reaping, new Applied.Changed());
    }
    restoring = restoring.deadline() <= time ? Restoring.NOTHING : restoring;
  }

  @Override
  public long nextDeadline() {
    long znode = tree.deadlines().isEmpty() ? Lifetime.NEVER : tree.deadlines().first().time();
    // A deadline may have passed when it is set, but only a later stamp advances the time.
    long expiry = Math.max(time + 1, Math.min(znode, restoring.deadline()));
    return Math.min(expiry, sessions.isEmpty() ? Lifetime.NEVER : clock.nextTick());
  }

  @Override
  public byte[] query(byte[] query) {
    if (query[0] == ZXID_QUERY[0]) {
      return ByteBuffer.allocate(Long.BYTES).putLong(tree.zxid()).array();
    }
    return ZooKeeperKryo.CODEC.toBytes(sessions.values().stream().map(this::describe).toList());
  }

  private SessionInfo describe(Session session) {
    return new SessionInfo(
        session.id(),
        session.timeoutMillis(),
        session.member(),
        session.client(),
        Math.max(0, session.deadline() - clock.at(time)),
        tree.ephemeralsOf(session.id()).size());
  }

  @Override
  public Capture capture() {
    List<Session> held = List.copyOf(sessions.values());
    return new Snapshot(time, clock, lastSession, held, restoring, tree)::writeTo;
  }

  @Override
  public void restore(InputStream in) throws IOException {
    Snapshot snapshot = Snapshot.read(in);
    time = snapshot.time();
    clock = snapshot.clock();
    lastSession = snapshot.lastSession();
    sessions = new TreeMap<>();
    snapshot.sessions().forEach(session -> sessions.put(session.id(), session));
    restoring = snapshot.restoring();
    tree = snapshot.tree();
    tell(new Applied.Skipped());
  }
}
