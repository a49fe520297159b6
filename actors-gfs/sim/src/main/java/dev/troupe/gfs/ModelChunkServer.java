package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.Registered;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.GfsMessage.ReportWanted;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A chunkserver without data, for clusters too large to simulate whole. It registers the replicas
 * of its {@link ModelLayout}, and its disk takes time for each order.
 */
final class ModelChunkServer {

  /** What it is part of. */
  interface Cluster {
    void toMaster(KryoMessage message);

    void later(Duration delay, Runnable action);

    ModelChunkServer server(String node);
  }

  private static final Duration SYNC = Duration.ofMillis(5);
  private static final long INCARNATION = 1;

  final Address address;

  /** The versions that it has taken since the beginning, by handle. */
  final Map<Long, Long> versions = new HashMap<>();

  boolean registered;
  boolean dead;

  /** The most copies that it has read and written at a time. */
  int maxCopies;

  private final int number;
  private final ModelLayout layout;
  private final Cluster cluster;
  private final Set<Long> begun = new HashSet<>();
  private int copies;
  private int copied;

  ModelChunkServer(int number, ModelLayout layout, Cluster cluster) {
    this.address = new Address(ModelLayout.node(number), "", 0, GfsActors.CHUNK_SERVER);
    this.number = number;
    this.layout = layout;
    this.cluster = cluster;
  }

  int copied() {
    return copied;
  }

  void beat() {
    if (dead) {
      return;
    }
    if (!registered) {
      String rack = "rack" + number % ModelLayout.RACKS;
      cluster.toMaster(new Register(address, INCARNATION, rack, -1, false, List.of()));
    }
    long used = ModelLayout.CHUNK * (layout.replicasOfAServer() + copied);
    long free = ModelLayout.CHUNK * 3 * layout.replicasOfAServer() - used;
    cluster.toMaster(
        new Heartbeat(address, INCARNATION, 0, free, used, List.of(), List.of(), false, List.of()));
  }

  void take(KryoMessage message) {
    if (dead) {
      return;
    }
    if (message instanceof ReportWanted ask && ask.most() > 0) {
      report(ask);
    } else if (message instanceof Registered && !registered) {
      registered = true;
      beat();
    } else if (message instanceof ReplicaOrder order
        && versions.getOrDefault(order.handle(), 0L) == order.version()) {
      done(order); // It was repeated while the answer was on its way.
    } else if (message instanceof CopyReplica copy && begun.add(copy.id())) {
      copy(copy);
    } else if (message instanceof ReplicaOrder order && begun.add(order.id())) {
      cluster.later(SYNC, () -> done(order));
    }
  }

  private void report(ReportWanted ask) {
    List<Long> handles = layout.handles(number, ask.after(), ask.most());
    long upTo = handles.size() < ask.most() ? Long.MAX_VALUE : handles.get(ask.most() - 1);
    List<ReplicaReport> part =
        handles.stream().map(handle -> new ReplicaReport(handle, 1, ModelLayout.CHUNK)).toList();
    cluster.toMaster(new Report(address.node(), INCARNATION, ask.round(), ask.after(), upTo, part));
  }

  private void copy(CopyReplica order) {
    ModelChunkServer source = cluster.server(order.from().node());
    source.count(1);
    count(1);
    cluster.later(
        Duration.ofSeconds(order.length()).dividedBy(order.bytesPerSecond()).plus(SYNC),
        () -> {
          source.count(-1);
          count(-1);
          copied++;
          done(order);
        });
  }

  private void count(int more) {
    copies += more;
    maxCopies = Math.max(maxCopies, copies);
  }

  private void done(ReplicaOrder order) {
    begun.remove(order.id());
    versions.merge(order.handle(), order.version(), Math::max);
    cluster.toMaster(
        new ReplicaDone(
            address.node(),
            order.id(),
            order.handle(),
            order.version(),
            ModelLayout.CHUNK,
            false,
            null,
            ""));
  }
}
