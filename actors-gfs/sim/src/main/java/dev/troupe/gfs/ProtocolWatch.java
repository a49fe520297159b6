package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Apply;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.Push;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.GfsMessage.Write;
import dev.troupe.gfs.GfsMessage.Written;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sees all messages as they are sent. What a primary acknowledges must be on the disks at that
 * moment, and must never change.
 */
final class ProtocolWatch {

  private record Request(String client, String actor, long id) {}

  private record ChunkVersion(long handle, long version) {}

  private record Holder(String server, long handle) {}

  private record Order(String server, long id) {}

  private final Sim sim;
  private final Map<DataId, byte[]> pushed = new HashMap<>();
  private final Map<Request, Write> writes = new HashMap<>();
  private final Map<ChunkVersion, String> primaries = new HashMap<>();
  private final Map<Long, TreeMap<Long, byte[]>> acknowledged = new TreeMap<>();
  private final Map<Order, ReplicaOrder> orders = new HashMap<>();
  private final Map<Holder, Long> shortenedIn = new HashMap<>();
  private final Map<Order, Integer> copiedInIncarnation = new HashMap<>();
  private final Set<RareCase> reached = EnumSet.noneOf(RareCase.class);
  private final Set<Object> counted = new HashSet<>();
  private final Map<String, Long> counts = new HashMap<>();

  ProtocolWatch(Sim sim) {
    this.sim = sim;
  }

  /** A node's network, seen from here. */
  Network over(SimulatedNetwork network) {
    String node = network.world().nodeName();
    int incarnation = network.world().life();
    return new WatchedNetwork(network, (to, message) -> sent(node, incarnation, to, message));
  }

  private void sent(String node, int incarnation, Address to, KryoMessage message) {
    if (message instanceof Push push) {
      pushed.putIfAbsent(push.data(), push.bytes());
    } else if (message instanceof Write write) {
      writes.put(new Request(write.replyTo().node(), write.replyTo().actor(), write.id()), write);
    } else if (message instanceof Written written) {
      Write write = writes.get(new Request(to.node(), to.actor(), written.id()));
      acknowledged(node + " in life " + incarnation, write, written.offset());
    } else if (message instanceof ReplicaOrder order) {
      orders.put(new Order(to.node(), order.id()), order);
      if (order instanceof CopyReplica) {
        copiedInIncarnation.putIfAbsent(new Order(to.node(), order.id()), Integer.MAX_VALUE);
      }
    } else if (message instanceof ReplicaDone done) {
      done(node, done);
      noteLateCopy(new Order(node, done.id()), incarnation, done);
    } else {
      count(message);
    }
  }

  private void acknowledged(String primary, Write write, long offset) {
    ChunkVersion version = new ChunkVersion(write.handle(), write.version());
    String known = primaries.putIfAbsent(version, primary);
    if (known != null && !known.equals(primary)) {
      sim.found(Rule.ONE_PRIMARY, primary + " and " + known + " both order " + version);
    }
    byte[] bytes = pushed.get(write.data());
    for (SimNode node : sim.nodes()) {
      if (FoundReplica.allHold(node.files(), write.handle(), offset, bytes)) {
        continue; // without copying and checking whole chunks
      }
      FoundReplica replica = FoundReplica.of(node.files(), write.handle());
      if (replica != null
          && replica.version() >= write.version()
          && replica.intact()
          && write.version() > shortenedIn.getOrDefault(new Holder(node.name(), write.handle()), 0L)
          && !replica.holds(offset, bytes)) {
        // A node that has just crashed may have holes which its journal will fill.
        if (FoundReplica.replayed(node.files(), write.handle()).holds(offset, bytes)) {
          reach(RareCase.HOLE_THAT_THE_JOURNAL_FILLS);
          continue;
        }
        sim.found(
            Rule.ON_ALL_REPLICAS,
            String.format(
                Locale.ROOT,
                "%s acknowledges %,d bytes at %,d of %s, but %s has %,d bytes in version %d",
                primary,
                bytes.length,
                offset,
                version,
                node.name(),
                replica.bytes().length,
                replica.version()));
      }
    }
    stays(version, offset, bytes);
    count("writes", write.data());
  }

  private void stays(ChunkVersion version, long offset, byte[] bytes) {
    TreeMap<Long, byte[]> regions =
        acknowledged.computeIfAbsent(version.handle(), none -> new TreeMap<>());
    for (var other : regions.headMap(offset + bytes.length, false).entrySet()) {
      long begin = Math.max(offset, other.getKey());
      long end = Math.min(offset + bytes.length, other.getKey() + other.getValue().length);
      if (begin < end
          && !Arrays.equals(
              bytes,
              (int) (begin - offset),
              (int) (end - offset),
              other.getValue(),
              (int) (begin - other.getKey()),
              (int) (end - other.getKey()))) {
        sim.found(
            Rule.UNCHANGED,
            String.format(
                Locale.ROOT,
                "%s has acknowledged other bytes from %,d to %,d",
                version,
                begin,
                end));
      }
    }
    regions.putIfAbsent(offset, bytes);
  }

  /** What was acknowledged of a chunk, by offset. */
  Map<Long, byte[]> acknowledged(long handle) {
    return acknowledged.getOrDefault(handle, new TreeMap<>());
  }

  /**
   * A replica has lost what it had confirmed in this version; acknowledgements may still follow.
   */
  void shortened(String server, long handle, long version) {
    shortenedIn.put(new Holder(server, handle), version);
  }

  private void done(String server, ReplicaDone done) {
    ReplicaOrder order = orders.remove(new Order(server, done.id()));
    if (order != null && done.refusal() == null) {
      boolean onWrite = order instanceof CopyReplica copy && copy.fromHandle() != copy.handle();
      count(onWrite ? "copies on write" : order.getClass().getSimpleName(), done);
    } else if (order != null) {
      count("refused orders", done);
    }
  }

  private void noteLateCopy(Order order, int incarnation, ReplicaDone done) {
    if (done.refusal() == null) {
      copiedInIncarnation.replace(order, incarnation);
    } else if (done.refusal() == Refusal.STALE
        && copiedInIncarnation.getOrDefault(order, incarnation) < incarnation) {
      reach(RareCase.LATE_ORDER_TO_COPY_REFUSED);
    }
  }

  void reach(RareCase rare) {
    reached.add(rare);
  }

  Set<RareCase> reached() {
    return reached;
  }

  private void count(KryoMessage message) {
    if (message instanceof Apply order && order.zeros() > 0) {
      count("paddings", new Apply(null, order.handle(), order.version(), 0, 0, null, 0, 0));
    } else if (message instanceof ReplicaLost) {
      count("replicas lost", message);
    } else if (message instanceof Refused refused && refused.why() == Refusal.DAMAGED) {
      count("damaged replicas read", message);
    } else if (message instanceof GfsMessage.Requests bundle) {
      bundle.all().forEach(this::count);
    } else if (message instanceof PackMessage.PackRequest) {
      count(message.getClass().getSimpleName(), message);
    } else if (message instanceof HeartbeatSeen seen) {
      seen.garbage().forEach(garbage -> count("replicas discarded", garbage));
    }
  }

  private void count(String what, Object once) {
    if (counted.add(once)) {
      counts.merge(what, 1L, Long::sum);
    }
  }

  private long counted(String what) {
    return counts.getOrDefault(what, 0L);
  }

  /** What was put to the test. */
  Counts exercised() {
    return Counts.NONE
        .with("writes", counted("writes"))
        .with("leases", counted("GrantLease"))
        .with("replicas made", counted("CreateReplica"))
        .with("versions taken", counted("TakeVersion"))
        .with("replicas cut", counted("CutReplica"))
        .with("measured for readers", counted("MeasureReplica"))
        .with("verified", counted("VerifyReplica"))
        .with("copied", counted("CopyReplica"))
        .with("copied on write", counted("copies on write"))
        .with("lost by primaries", counted("replicas lost"))
        .with("found damaged", counted("damaged replicas read"))
        .with("discarded", counted("replicas discarded"))
        .with("chunks padded", counted("paddings"));
  }

  Counts exercisedPacks() {
    return Counts.NONE
        .with("packs", counted("OpenPack"))
        .with("files packed", counted("PublishPacked"))
        .with("files unpacked", counted("Unpack"))
        .with("packs compacted", counted("MovePacked"));
  }
}
