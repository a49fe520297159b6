package dev.troupe.aurora.session;

import dev.troupe.aurora.volume.Volume;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Finds the writer and a replica for this node's clients, and lends them links. A link holds
 * nothing outside a transaction, so an idle session needs none.
 */
final class Router {
  private static final int IDLE_TICKS = 100;

  /** A node within an epoch of the volume. A restarted writer has a new one. */
  record Target(String node, long epoch) {}

  /** A link that is lent, or idle since a tick. */
  record Route(Target target, Link link, long idleSince) {}

  /** The newest durable LSN that any session of this node has seen. */
  final AtomicLong seen = new AtomicLong();

  final Database database;
  private final Peers peers;
  private final Supplier<List<Address>> reachable;
  private final RandomGenerator random;
  private final Deque<Route> idle = new ArrayDeque<>();
  private List<Runnable> retries = new ArrayList<>();
  private volatile Consumer<SqlHost.Command> host;
  private volatile List<Address> nodes = List.of();
  private volatile boolean stopped;
  private volatile long ticksWithoutWriter;
  private long ticks;

  /** {@code reachable} gives the hosts of all nodes that run the database and seem alive. */
  Router(
      Database database, Peers peers, Supplier<List<Address>> reachable, RandomGenerator random) {
    this.database = database;
    this.peers = peers;
    this.reachable = reachable;
    this.random = random;
  }

  void start(ActorRef<SqlHost.Command> actor) {
    host = actor::tell;
    nodes = reachable.get();
  }

  Optional<Target> writer() {
    Volume.Role role = database.volume.role();
    return role.writer().map(node -> new Target(node, role.epoch()));
  }

  /** This node if it follows or cannot write. Else any but the writer, which may be none. */
  Optional<Target> replica() {
    Volume.Role role = database.volume.role();
    if (role.state() == Volume.State.FOLLOWING || role.state() == Volume.State.READ_ONLY) {
      return Optional.of(new Target(peers.self().node(), role.epoch()));
    }
    List<String> others =
        nodes.stream()
            .map(Address::node)
            .filter(node -> !isSelf(node) && !node.equals(role.writer().orElse("")))
            .toList();
    return others.isEmpty()
        ? writer()
        : Optional.of(new Target(others.get(random.nextInt(others.size())), role.epoch()));
  }

  /** In any epoch, because one writer passes two, and its sessions notice a later one. */
  boolean isWriter(Target target) {
    return database.volume.role().writer().filter(target.node()::equals).isPresent();
  }

  /** For how long no writer has been reachable. */
  Duration withoutWriter() {
    return SqlHost.TICK.multipliedBy(ticksWithoutWriter);
  }

  boolean isReachable(Target target) {
    return address(target).isPresent();
  }

  private boolean isSelf(String node) {
    return node.equals(peers.self().node());
  }

  private Optional<Address> address(Target target) {
    return nodes.stream().filter(it -> it.node().equals(target.node())).findAny();
  }

  /** Empty if the node is away. */
  Optional<Route> borrow(Target target) {
    if (!isSelf(target.node()) && !isReachable(target)) {
      return Optional.empty();
    }
    Route known = takeIdle(target);
    return known != null ? Optional.of(known) : open(target);
  }

  /** A new link; empty if the node is away. */
  Optional<Route> open(Target target) {
    if (isSelf(target.node())) {
      CompletableFuture<ActorRef<Session.Command>> session = new CompletableFuture<>();
      host.accept(new SqlHost.Spawn(session));
      return Optional.of(new Route(target, new LocalLink(session), 0));
    }
    return address(target).map(to -> new Route(target, connect(to), 0));
  }

  private Link connect(Address to) {
    long id = random.nextLong();
    long timeout = database.settings.unavailableAfter().dividedBy(SqlHost.TICK);
    RemoteLink link = new RemoteLink(peers, id, to, timeout);
    peers.links().put(id, link);
    return link;
  }

  private synchronized Route takeIdle(Target target) {
    for (var routes = idle.iterator(); routes.hasNext(); ) {
      Route route = routes.next();
      if (route.target().equals(target)) {
        routes.remove();
        return route;
      }
    }
    return null;
  }

  synchronized void giveBack(Route route) {
    idle.push(new Route(route.target(), route.link(), ticks));
  }

  /** Closes a broken link, and the idle ones to the same node, which are likely broken too. */
  void discard(Route broken) {
    for (Route route = broken; route != null; route = takeIdle(broken.target())) {
      route.link().close();
    }
  }

  /** Runs it at the next tick. Returns false if there will be none. */
  synchronized boolean later(Runnable retry) {
    return !stopped && retries.add(retry);
  }

  boolean isStopped() {
    return stopped;
  }

  void tick() {
    nodes = reachable.get();
    boolean hasWriter = writer().filter(it -> isSelf(it.node()) || isReachable(it)).isPresent();
    ticksWithoutWriter = hasWriter ? 0 : ticksWithoutWriter + 1;
    due().forEach(Runnable::run);
  }

  private synchronized List<Runnable> due() {
    List<Runnable> due = retries;
    retries = new ArrayList<>();
    ticks++;
    while (!idle.isEmpty() && ticks - idle.getLast().idleSince() > IDLE_TICKS) {
      due.add(idle.removeLast().link()::close);
    }
    return due;
  }

  void stop() {
    stopped = true;
    due().forEach(Runnable::run);
  }
}
