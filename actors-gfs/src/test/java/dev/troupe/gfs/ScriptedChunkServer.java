package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.CutReplica;
import dev.troupe.gfs.GfsMessage.GrantLease;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.Registered;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.GfsMessage.Unknown;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A chunkserver without data, for tests of the master: it does what it is told, unless the test
 * says otherwise. Its replicas outlive a crash of its node.
 */
public final class ScriptedChunkServer {

  public final String node;
  final String rack;

  /** Its disk. */
  public final TreeMap<Long, ReplicaReport> replicas = new TreeMap<>();

  /** Leases that it still needs. */
  final TreeSet<Long> leases = new TreeSet<>();

  final List<Long> damaged = new ArrayList<>();

  /** All orders that it got, repeated ones once. */
  public final TreeMap<Long, ReplicaOrder> orders = new TreeMap<>();

  final List<ReplicaReport> deleted = new ArrayList<>();
  final List<Long> extended = new ArrayList<>();

  /** Orders that it does not hear. */
  public Predicate<ReplicaOrder> deaf = order -> false;

  /** Orders that it cannot do. */
  public Predicate<ReplicaOrder> failing = order -> false;

  long freeBytes = 10L << 30;

  /** Whether its heartbeats count the bytes of its replicas. */
  boolean tellsUse;

  boolean registered;
  private SimulatedNetwork network;
  private Address self;
  private Address master;
  private long incarnation;

  ScriptedChunkServer(String node, String rack) {
    this.node = node;
    this.rack = rack;
  }

  Behavior<?> start(SimulatedNetwork world, String masterNode) {
    network = world;
    master = SimulatedNetwork.address(masterNode, GfsActors.MASTER);
    incarnation = world.world().random().nextLong();
    registered = false;
    leases.clear();
    return Behaviors.<Object>setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  self = register(context);
                  timers.startTimerWithFixedDelay("beat", Duration.ofMillis(500));
                  return Behaviors.receiveMessage(
                      message -> {
                        on(message);
                        return Behaviors.same();
                      });
                }));
  }

  private Address register(ActorContext<Object> context) {
    return network.register(
        GfsActors.CHUNK_SERVER, GfsMessage.ToChunkServer.class, context.getSelf());
  }

  private void on(Object message) {
    if (message.equals("beat")) {
      beat();
    } else if (message instanceof Registered) {
      registered = true;
      beat();
    } else if (message instanceof Unknown) {
      registered = false;
    } else if (message instanceof HeartbeatSeen seen) {
      seen(seen);
    } else if (message instanceof ReplicaOrder order && !deaf.test(order)) {
      orders.put(order.id(), order);
      Refusal refusal = failing.test(order) ? Refusal.FAILED : follow(order);
      ReplicaReport now =
          replicas.getOrDefault(order.handle(), new ReplicaReport(order.handle(), 0, 0));
      network.send(
          order.replyTo(),
          new ReplicaDone(
              node, order.id(), order.handle(), now.version(), now.length(), false, refusal, ""));
    }
  }

  private void beat() {
    if (registered) {
      network.send(
          master,
          new Heartbeat(
              self,
              incarnation,
              network.monotonicNanos(),
              freeBytes,
              tellsUse ? replicas.values().stream().mapToLong(ReplicaReport::length).sum() : 0,
              List.copyOf(leases),
              List.copyOf(damaged),
              false,
              List.of()));
    } else {
      network.send(
          master, new Register(self, incarnation, rack, 0, true, List.copyOf(replicas.values())));
    }
  }

  private void seen(HeartbeatSeen seen) {
    extended.addAll(seen.extended());
    for (ReplicaReport garbage : seen.garbage()) {
      ReplicaReport here = replicas.get(garbage.handle());
      if (here != null && here.version() <= garbage.version()) {
        deleted.add(replicas.remove(garbage.handle()));
        damaged.remove(garbage.handle());
      }
    }
  }

  private Refusal follow(ReplicaOrder order) {
    ReplicaReport here = replicas.get(order.handle());
    long version = here == null ? 0 : here.version();
    if (version > order.version()) {
      return Refusal.STALE;
    }
    if (order instanceof CutReplica cut) {
      replicas.put(cut.handle(), new ReplicaReport(cut.handle(), cut.version(), cut.length()));
    } else if (order instanceof CopyReplica copy) {
      replicas.put(copy.handle(), new ReplicaReport(copy.handle(), copy.version(), copy.length()));
      damaged.remove(copy.handle());
    } else if (order instanceof GrantLease) {
      leases.add(order.handle());
    } else {
      leases.remove(order.handle());
      long length = here == null ? 0 : here.length();
      replicas.put(order.handle(), new ReplicaReport(order.handle(), order.version(), length));
    }
    return null;
  }

  /** Bytes arrive at this replica. */
  public void grow(long handle, long length) {
    replicas.computeIfPresent(
        handle, (key, old) -> new ReplicaReport(handle, old.version(), length));
  }
}
