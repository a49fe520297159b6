package dev.troupe.zookeeper.server;

import dev.troupe.raft.CallFailure;
import dev.troupe.zookeeper.ServerReport;
import dev.troupe.zookeeper.machine.Applied;
import dev.troupe.zookeeper.machine.Session;
import dev.troupe.zookeeper.protocol.Handshake;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Peer;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import dev.troupe.zookeeper.server.Connection.Barrier;
import dev.troupe.zookeeper.server.Connection.State;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.Znode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * One member's server (§4): it has the connections and their watches, answers reads from its
 * version of the tree, and proposes all else. Nothing of it is durable.
 *
 * <p>A connection begins through the log too. Its member then has all that the client has ever
 * seen, so a session never reads back in time (§4.4).
 */
public final class ZooKeeperServer extends AbstractBehavior<ZooKeeperServer.Command> {

  /** All that it accepts. */
  public sealed interface Command {}

  /** A client has connected, with the identities of its address and its certificate. */
  public record Connect(Peer peer, Handshake handshake, List<Id> ids) implements Command {}

  /** Requests of a client, in its order. Each gets one reply, unless the connection ends. */
  public record Received(Peer peer, List<Packet> packets) implements Command {}

  /** The connection has broken. */
  public record Disconnected(Peer peer) implements Command {}

  public record Report(ServerReport.Detail detail, ActorRef<ServerReport> replyTo)
      implements Command {}

  /** Sets the counts of packets and latencies to zero: the connections', or the server's own. */
  public record ResetTraffic(boolean ofConnections) implements Command {}

  /** The group has not confirmed a connection's handshake (0), its write, or its barrier. */
  record Failed(Connection connection, long write, CallFailure why) implements Command {}

  record Confirmed(Connection connection, Barrier barrier, long zxid) implements Command {}

  private enum Signal implements Command {
    STEPS_WAIT,
    TICK
  }

  private static final Duration TICK = Duration.ofMillis(100);

  /** So many steps of the machine are taken before the clients get their turn. */
  private static final int STEPS_AT_ONCE = 2048;

  private final ServerSetup setup;
  private final TimerScheduler<Command> timers;
  private final Connections connections;
  private final Proposer proposer;
  private final Warnings warnings;
  private final RequestOrder order;

  /** Connections whose replies wait for a touch that is not proposed yet. */
  private final Set<Connection> lapsed = new LinkedHashSet<>();

  /** Connections that have broken, and whose last requests the group has not heard of. */
  private final List<Connection> departed = new ArrayList<>();

  private boolean touching;
  private long lastConnection;
  private long overQuota;
  private long now;

  private ZooKeeperServer(
      ActorContext<Command> context, TimerScheduler<Command> timers, ServerSetup setup) {
    super(context);
    ActorRef<Command> self = context.getSelf();
    this.setup = setup;
    this.timers = timers;
    this.connections = new Connections(setup.settings(), this::onFlooded, context.getLog());
    this.proposer = new Proposer(setup, self::tell);
    this.warnings = new Warnings(context.getLog());
    this.order = new RequestOrder(setup.settings(), connections, proposer, warnings);
    order.advanceTo(new Applied(setup.feed().newest(), List.of(), new Applied.Skipped()));
    setup.feed().subscribe(() -> self.tell(Signal.STEPS_WAIT));
  }

  public static Behavior<Command> create(ServerSetup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new ZooKeeperServer(context, timers, setup)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Received.class, received -> turn(() -> onReceived(received)))
        .onMessageEquals(Signal.STEPS_WAIT, () -> turn(this::onSteps))
        .onMessage(Confirmed.class, confirmed -> turn(() -> onConfirmed(confirmed)))
        .onMessageEquals(Signal.TICK, () -> turn(this::onTick))
        .onMessage(Connect.class, connect -> turn(() -> onConnect(connect)))
        .onMessage(Disconnected.class, gone -> turn(() -> onDisconnected(gone)))
        .onMessage(Failed.class, failed -> turn(() -> onFailed(failed)))
        .onMessage(Report.class, this::onReport)
        .onMessage(ResetTraffic.class, this::onReset)
        .onSignal(PreRestart.class, restart -> onStop())
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  /** Handles a message, and then sends its replies and proposals in batches. */
  private Behavior<Command> turn(Runnable handler) {
    now = setup.clock().monotonicNanos();
    handler.run();
    now = setup.clock().monotonicNanos(); // a lease may have ended meanwhile
    for (Connection held : connections.flush(now)) {
      if (held.lease.wantsTouch(now)) {
        lapsed.add(held);
      }
    }
    if (!touching && !lapsed.isEmpty()) { // the pings of idle clients share touches
      touch(List.copyOf(lapsed));
    }
    proposer.submit();
    return this;
  }

  private void touch(List<Connection> some) {
    List<Connection> wanting =
        some.stream()
            .filter(one -> one.state == State.CONNECTED && one.lease.wantsTouch(now))
            .toList();
    lapsed.clear();
    touching = !wanting.isEmpty();
    proposer.touch(wanting, now);
  }

  private void onConnect(Connect connect) {
    Handshake handshake = connect.handshake();
    Connection connection =
        new Connection(
            ++lastConnection,
            connect.peer(),
            handshake,
            now,
            setup.clock().wallMillis(),
            new EventBacklog(connections.eventSpace));
    connection.credentials = Credentials.of(connect.ids(), setup.settings());
    connection.timeoutMillis = setup.settings().sessionTimeout(handshake.timeoutMillis());
    connection.lease = new Lease(TimeUnit.MILLISECONDS.toNanos(connection.timeoutMillis), now);
    connection.lease.awaits(now);
    if (!timers.isTimerActive(Signal.TICK)) {
      timers.startTimerWithFixedDelay(Signal.TICK, TICK);
    }
    connections.add(connection);
    byte[] password = handshake.password();
    if (handshake.session() == 0) {
      password = new byte[Handshake.PASSWORD_BYTES];
      setup.random().nextBytes(password);
    }
    proposer.connect(connection, password);
  }

  private void onReceived(Received received) {
    Connection connection = connections.of(received.peer());
    if (connection == null) {
      return;
    }
    connection.lease.heard(now);
    connection.traffic.received(received.packets().size());
    connections.traffic.received(received.packets().size());
    if (connection.state == State.CONNECTING) {
      connection.early.addAll(received.packets());
    } else {
      order.take(connection, received.packets(), now);
    }
  }

  private void onDisconnected(Disconnected gone) {
    Connection connection = connections.of(gone.peer());
    if (connection != null && connection.state == State.CONNECTED && connection.lease.owesTouch()) {
      departed.add(connection);
    }
    connections.close(connection, "the client has left");
  }

  private void onConfirmed(Confirmed confirmed) {
    confirmed.barrier().zxid = confirmed.zxid();
    order.answerReady(confirmed.connection(), now);
  }

  /** The protocol tells an unknown outcome only by the loss of the connection. */
  private void onFailed(Failed failed) {
    Connection connection = failed.connection();
    boolean open =
        failed.write() == 0
            ? connection.state == State.CONNECTING
            : connection.state == State.CONNECTED && failed.write() > connection.writesAnswered;
    if (open) {
      drop(connection, "the group has not answered: " + failed.why());
    }
  }

  private void onFlooded(Connection connection) {
    drop(connection, "too many watch events wait; see troupe.zookeeper.max-watch-bytes");
  }

  private void drop(Connection connection, String why) {
    warnings.closed(connection, why, now);
    connections.close(connection, why);
  }

  private void onTick() {
    List<Connection> all = connections.all();
    for (Connection connection : all) {
      if (connection.lease.isCutOff(now)) {
        drop(connection, "this member cannot renew its session");
      } else if (connection.lease.isSilent(now)) {
        connections.close(connection, "the client is silent");
      } else if (!connection.credentials.admitted()
          && now - connection.openedNanos > setup.settings().stallTimeout().toNanos()) {
        drop(connection, "it has proved no user of troupe.zookeeper.auth in time");
      }
    }
    touch(all);
    proposer.touch(List.copyOf(departed), now);
    departed.clear();
    proposer.forgetOldTouches(now);
    if (connections.isEmpty()) {
      timers.cancel(Signal.TICK);
    }
  }

  private void onSteps() {
    setup.feed().drain(STEPS_AT_ONCE, this::onApplied);
    order.answerBehind(now);
  }

  private void onApplied(Applied step) {
    Applied.Cause cause = step.cause();
    if (cause instanceof Applied.Answered answered && own(answered.origin()) != null) {
      onAnswered(own(answered.origin()), step, answered);
      return;
    }
    if (cause instanceof Applied.Expired expired) {
      connections.close(connections.ofSession(expired.session()), "its session has expired");
    } else if (cause instanceof Applied.Skipped) {
      connections.closeAll("this member has skipped a part of the log");
    }
    order.advanceTo(step);
    if (cause instanceof Applied.Touched touched) {
      touching &= !proposer.is(touched.server());
      proposer.touched(touched, now).forEach(connections::wake);
    } else if (cause instanceof Applied.Attached attached) {
      onAttached(attached.session());
    } else if (cause instanceof Applied.Unknown unknown && own(unknown.origin()) != null) {
      Connection connection = own(unknown.origin());
      connection.state = State.CLOSING;
      connections.post(connection, new Reply(0, 0, Response.Connected.EXPIRED));
    } else if (cause instanceof Applied.Rejected rejected && own(rejected.origin()) != null) {
      drop(own(rejected.origin()), rejected.why());
    }
  }

  private Connection own(Origin origin) {
    return proposer.is(origin.server()) ? connections.numbered(origin.connection()) : null;
  }

  private void onAnswered(Connection connection, Applied step, Applied.Answered answered) {
    if (answered.overQuota() != null) {
      overQuota++;
      warnings.overQuota(answered.overQuota(), now);
    }
    order.answerWrite(connection, step, answered.response(), now);
  }

  private void onAttached(Session session) {
    connections.close(connections.ofSession(session.id()), "its session has moved");
    Connection connection = own(session.origin());
    if (connection == null) {
      return;
    }
    if (connection.handshake.lastZxidSeen() > order.tree().zxid()) {
      drop(connection, "the client has seen a later zxid, so it comes from another tree");
      return;
    }
    connections.attach(connection, session.id());
    connection.lease.renew(connection.openedNanos, now);
    connection.lease.heard(now); // it waits for this answer, however long the log has taken
    Response connected =
        new Response.Connected(session.id(), session.password(), session.timeoutMillis());
    connections.post(connection, new Reply(0, 0, connected));
    order.take(connection, List.copyOf(connection.early), now);
    connection.early.clear();
  }

  private Behavior<Command> onReport(Report report) {
    boolean paths = report.detail() == ServerReport.Detail.PATHS;
    List<Connection> all = connections.all();
    List<ServerReport.Client> clients = new ArrayList<>();
    if (report.detail() != ServerReport.Detail.SUMS) {
      all.forEach(connection -> clients.add(describe(connection, paths)));
    }
    DataTree tree = order.tree();
    SortedMap<Long, List<String>> ephemerals = new TreeMap<>();
    if (paths) {
      tree.ephemerals().forEach((session, owned) -> ephemerals.put(session, List.copyOf(owned)));
    }
    Znode.Totals totals = tree.root().totals();
    Watches watches = connections.watches;
    report
        .replyTo()
        .tell(
            new ServerReport(
                tree.zxid(),
                totals.count(),
                tree.ephemerals().values().stream().mapToLong(Set::size).sum(),
                totals.dataBytes(),
                totals.heapBytes(),
                all.size(),
                all.stream().mapToLong(connection -> connection.pending.size()).sum(),
                watches.count(),
                watches.paths(),
                watches.connections(),
                overQuota,
                connections.traffic.report(),
                clients,
                ephemerals));
    return this;
  }

  private ServerReport.Client describe(Connection connection, boolean paths) {
    return new ServerReport.Client(
        connection.peer.address(),
        connection.session,
        connection.timeoutMillis,
        connection.openedMillis,
        connection.pending.size(),
        connection.traffic.report(),
        paths ? connections.watches.pathsOf(connection) : List.of());
  }

  private Behavior<Command> onReset(ResetTraffic reset) {
    if (reset.ofConnections()) {
      connections.all().forEach(connection -> connection.traffic.reset());
    } else {
      connections.traffic.reset();
    }
    return this;
  }

  private Behavior<Command> onStop() {
    connections.closeAll("the server stops");
    return this;
  }
}
