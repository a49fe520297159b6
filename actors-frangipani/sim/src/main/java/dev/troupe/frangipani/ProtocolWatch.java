package dev.troupe.frangipani;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.lock.LockMessage.Grant;
import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Recover;
import dev.troupe.frangipani.lock.LockMessage.Recovered;
import dev.troupe.frangipani.lock.LockMessage.Release;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.PetalMessage.Order;
import dev.troupe.frangipani.petal.PetalMessage.Outcome;
import dev.troupe.frangipani.petal.PetalMessage.Reply;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.petal.Put;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads all messages as they are sent, and holds them against the invariants. */
final class ProtocolWatch {
  private static final String DIRTY = "no dirty block outlives its lock (§5)";
  private static final String REPLAY = "a log has one writer: its owner or one recoverer (§4)";
  private static final String LEASE = "a lease ends only by its time, or by an unmount (§6)";
  private static final String VERSIONS = "no version of a block goes back (§4)";
  private static final String ENDS =
      "no bytes go beyond a file's end before a record knows of them";
  private static final String ONE_CUT = "a record has one cut of a file at most";
  private static final String DURABLE = "a server answers a write only when its disk has it";

  private record OrderId(long epoch, int partition, long number) {}

  private record WriteId(long session, int partition, long number) {}

  private record Sent(Write write, boolean afterFence) {}

  private record Acknowledged(long version, long epoch) {}

  private record Direction(Address from, long lease, long epoch) {}

  private record Replay(long recoverer, long epoch) {}

  private record Claim(long lease, long lock) {}

  private final Sim sim;
  private final Collection<SimulatedDisk> disks;
  private final Map<OrderId, List<Long>> orderedStamps = new HashMap<>();
  private final Map<String, Long> counts = new TreeMap<>();
  final LeaseTimes leases = new LeaseTimes();
  private final FileEnds ends = new FileEnds();
  private final Set<WriteId> seen = new HashSet<>();
  private final Map<WriteId, Sent> unanswered = new LinkedHashMap<>();
  private final Set<Long> stamps = new HashSet<>();
  private final Map<Long, Acknowledged> versions = new HashMap<>();
  private final Map<Direction, Long> steps = new HashMap<>();
  private final Set<Claim> mayWrite = new HashSet<>();
  private final Map<Long, Replay> replays = new HashMap<>();
  private final Set<Long> recovered = new HashSet<>();

  /** The leases whose logs were given to another, with Petal's epoch of that moment. */
  private final Map<Long, Long> superseded = new HashMap<>();

  private PetalMap map = PetalMap.NONE;
  private long lockEpoch;
  private String lockNode = "n1";

  ProtocolWatch(Sim sim, Collection<SimulatedDisk> disks) {
    this.disks = disks;
    this.sim = sim;
  }

  void onSend(KryoMessage message) {
    leases.onSend(message, sim.now());
    if (message instanceof PetalMessage.Request request
        && request.access() instanceof Write write) {
      onWrite(new WriteId(request.session(), request.partition(), request.number()), write);
    } else if (message instanceof Reply reply) {
      onReply(reply);
    } else if (message instanceof Order order && order.task() instanceof Apply apply) {
      apply.versions().stream()
          .filter(version -> version.length() > 0 && stamps.add(version.stamp()))
          .forEach(version -> onApply(version, order.epoch()));
      orderedStamps.put(
          new OrderId(order.epoch(), order.partition(), order.number()),
          apply.versions().stream().map(Version::stamp).toList());
    } else if (message instanceof Result result) {
      onResult(result);
    } else if (message instanceof Packet packet) {
      onPacket(packet);
    } else if (message instanceof PetalMap later && later.epoch() > map.epoch()) {
      map = later;
      count(
          later.partitions().stream().allMatch(partition -> partition.joining().isEmpty())
              ? "other maps"
              : "maps with a catch-up");
    }
  }

  private void onWrite(WriteId id, Write write) {
    if (!seen.add(id)) {
      return;
    }
    unanswered.put(id, new Sent(write, superseded.containsKey(write.lease())));
    if (locksOf(write).anyMatch(lock -> !mayWrite.contains(new Claim(write.lease(), lock)))) {
      require(
          recovers(write.lease()),
          DIRTY,
          "lease " + write.lease() + " writes under a lock that it has not");
      count("writes of replays");
    } else if (!write.puts().stream().allMatch(put -> ends.permit(write.lease(), put))) {
      require(recovers(write.lease()), ENDS, "lease " + write.lease() + " writes them");
    }
    write.puts().forEach(ends::onSent);
  }

  private void onResult(Result result) {
    List<Long> ordered =
        orderedStamps.getOrDefault(
            new OrderId(result.epoch(), result.partition(), result.number()), List.of());
    boolean early =
        disks.stream()
            .anyMatch(disk -> disk.number == result.disk() && !disk.committed.containsAll(ordered));
    require(!early, DURABLE, "one has answered before");
  }

  /** The reader of a snapshot applies only one. */
  private void requireOneCutOfAFile(LogRecord record) {
    long files = record.cuts().stream().map(cut -> Layout.lockOf(cut.block())).distinct().count();
    require(files == record.cuts().size(), ONE_CUT, "lease " + record.lease() + " logs more");
  }

  private boolean recovers(long lease) {
    return superseded.containsKey(lease)
        || replays.entrySet().stream()
            .anyMatch(
                replay ->
                    replay.getValue().recoverer() == lease && !recovered.contains(replay.getKey()));
  }

  private static Stream<Long> locksOf(Write write) {
    return Stream.concat(
            write.puts().stream().map(Put::block), write.cuts().stream().map(Cut::block))
        .filter(block -> Layout.regionOf(block) != Layout.Region.LOG)
        .map(Layout::lockOf);
  }

  private void onReply(Reply reply) {
    if (reply.outcome() == Outcome.LEASE_OVER) {
      count("late writes refused");
    }
    Sent sent =
        reply.outcome() == Outcome.DONE
            ? unanswered.remove(new WriteId(reply.session(), reply.partition(), reply.number()))
            : null;
    if (sent != null) {
      boolean late =
          sent.afterFence()
              || reply.epoch() >= superseded.getOrDefault(sent.write().lease(), Long.MAX_VALUE);
      require(!late, REPLAY, "Petal takes a write of lease " + sent.write().lease());
      sent.write().puts().forEach(put -> ends.onDurable(put).ifPresent(this::requireOneCutOfAFile));
      sent.write().puts().stream()
          .filter(put -> isMetadata(put.block()))
          .forEach(
              put ->
                  versions.merge(
                      put.block(),
                      new Acknowledged(Metadata.versionOf(put.bytes()), reply.epoch()),
                      (old, now) -> now.version() > old.version() ? now : old));
    }
  }

  /** A primary of an earlier epoch may still order anything: it is never applied by all. */
  private void onApply(Version version, long epoch) {
    Acknowledged last = versions.get(version.key().block());
    if (last != null && epoch >= last.epoch()) {
      long next = Metadata.versionOf(version.bytes());
      require(
          next >= last.version(),
          VERSIONS,
          "block %x goes from %s to %s".formatted(version.key().block(), last.version(), next));
    }
  }

  private static boolean isMetadata(long block) {
    return Layout.regionOf(block) != Layout.Region.DATA
        && Layout.regionOf(block) != Layout.Region.LOG;
  }

  private void onPacket(Packet packet) {
    if (packet.epoch() > lockEpoch) {
      lockEpoch = packet.epoch();
      lockNode = packet.from().node();
      count("lock servers");
    }
    Direction direction = new Direction(packet.from(), packet.lease(), packet.epoch());
    packet.steps().stream()
        .skip(Math.max(0, steps.getOrDefault(direction, 0L) - packet.first()))
        .forEach(step -> onStep(packet.lease(), packet.epoch(), step));
    steps.merge(direction, packet.first() + packet.steps().size(), Math::max);
  }

  private void onStep(long lease, long epoch, Step step) {
    if (step instanceof Grant grant && !grant.blocks().isEmpty()) {
      count("grants with blocks");
    }
    if (step instanceof Grant grant && grant.mode() == Mode.EXCLUSIVE) {
      mayWrite.add(new Claim(lease, grant.lock()));
    } else if (step instanceof Release release && release.from() == Mode.EXCLUSIVE) {
      count(release.to() == Mode.SHARED ? "downgrades" : "releases");
      mayWrite.remove(new Claim(lease, release.lock()));
      boolean underWay =
          unanswered.values().stream()
              .map(Sent::write)
              .filter(write -> write.lease() == lease)
              .flatMap(ProtocolWatch::locksOf)
              .anyMatch(lock -> lock == release.lock());
      require(!underWay, DIRTY, "lease " + lease + " releases while its write is under way");
    } else if (step instanceof Recover dead) {
      onRecover(dead.lease(), new Replay(lease, epoch));
    } else if (step instanceof Recovered done
        && !superseded.containsKey(lease)
        && recovered.add(done.lease())) {
      count("logs recovered");
    }
  }

  private void onRecover(long dead, Replay replay) {
    require(
        !leases.isTrusted(dead, sim.now()), LEASE, "the log of lease " + dead + " is given away");
    superseded.putIfAbsent(dead, map.epoch());
    replays.merge(
        dead,
        replay,
        (known, told) -> {
          boolean isLater = told.epoch() >= known.epoch();
          if (known.recoverer() != told.recoverer()) {
            superseded.putIfAbsent((isLater ? known : told).recoverer(), map.epoch() + 1);
            count("recoverers replaced");
          }
          return isLater ? told : known;
        });
  }

  void require(boolean holds, String rule, String what) {
    if (!holds) {
      sim.found(rule, what);
    }
  }

  void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  Counts counts() {
    return new Counts(counts);
  }

  /** The latest that was sent. */
  PetalMap map() {
    return map;
  }

  /** Of the latest lock server. */
  String lockNode() {
    return lockNode;
  }
}
