package dev.troupe.gfs;

import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.SimFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.stream.javadsl.Sink;

/** An operator who, in quiet, adds an empty chunkserver and has the disks balanced (§4.3). */
final class SimBalancer {
  private static final int PERCENT = 20;
  private static final Duration ALL_ARE_HEARD = Duration.ofMillis(300);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** What the shares may be off, since the master moves whole chunks and measures no files. */
  private static final long SLACK = 8 << 10;

  private final GfsWorld world;
  private final Audit audit;
  private long moved;

  SimBalancer(GfsWorld world, Audit audit) {
    this.world = world;
    this.audit = audit;
  }

  /** Each chunk has its replicas before, and no other is on the disks. */
  void addServerAndBalance() {
    Map<Long, Integer> replication = audit.replication();
    Map<Long, List<String>> before = holders(replication.keySet());
    Cancellable watch = world.sim.every(POLL, () -> mustKeep(before, replication));
    String added = world.addServer();
    world.sim.runFor(POLL.multipliedBy(2));
    Balancing end = balance();
    watch.cancel();
    moved = end.movedChunks();
    List<ChunkServerUsage> all = audit.ask(user -> user.gfs().usage());
    double used = all.stream().mapToLong(ChunkServerUsage::usedBytes).sum();
    double mean = used / all.stream().mapToLong(SimBalancer::space).sum();
    for (ChunkServerUsage server : all) {
      double share = mean * space(server);
      double off = Math.abs(server.usedBytes() - share) - SLACK;
      // Racks may keep the others uneven, and then the master says so.
      if ((end.bytesToMove() == 0 && off > share * PERCENT / 100)
          || (server.node().equals(added) && server.usedBytes() + SLACK < share / 4)) {
        throw world.sim.failure(Rule.BALANCED, end + " with " + all);
      }
      all.stream()
          .filter(other -> other.rack().equals(server.rack()))
          .forEach(neighbour -> mustBeEven(server, neighbour, mean, replication));
    }
  }

  /** A move within a rack costs no chunk a rack, so none that helps may be left. */
  void mustBeEven(
      ChunkServerUsage from, ChunkServerUsage to, double mean, Map<Long, Integer> replication) {
    double max = mean * space(from) * (100 + PERCENT) / 100 + SLACK;
    double min = mean * space(to) * (100 - PERCENT) / 100 - SLACK;
    if (from.usedBytes() <= max && to.usedBytes() >= min) {
      return;
    }
    SimFiles files = world.sim.node(from.node()).files();
    Set<Long> movable = new TreeSet<>(FoundReplica.handles(files));
    FoundReplica.handles(world.sim.node(to.node()).files()).forEach(movable::remove);
    Map<Long, List<String>> holders = holders(movable);
    for (long handle : movable) {
      int bytes = FoundReplica.of(files, handle).bytes().length;
      double left = (double) (from.usedBytes() - bytes - SLACK) / space(from);
      if (bytes == 0 || left <= (double) (to.usedBytes() + bytes) / space(to)) {
        continue;
      }
      if (holders.get(handle).stream().anyMatch(at -> isEmpty(at, handle))) {
        // Nothing was acknowledged, and a move would copy nothing.
        world.watch.reach(RareCase.UNMOVED_CHUNK_HAS_AN_EMPTY_REPLICA);
      } else if (holders.get(handle).size() < replication.getOrDefault(handle, 0)) {
        // Such a chunk is copied, not moved, which Audit.awaitReplicas demands next.
        world.watch.reach(RareCase.UNMOVED_CHUNK_LACKS_A_REPLICA);
      } else {
        throw world.sim.failure(Rule.BALANCED, from + " could give " + handle + " to " + to);
      }
    }
  }

  private boolean isEmpty(String server, long handle) {
    FoundReplica replica = FoundReplica.of(world.sim.node(server).files(), handle);
    return replica != null
        && replica.intact()
        && replica.bytes().length == 0
        && world.watch.acknowledged(handle).isEmpty();
  }

  private static long space(ChunkServerUsage server) {
    return server.usedBytes() + server.freeBytes();
  }

  private Balancing balance() {
    Duration end = world.sim.now().plus(LIMIT);
    Balancing now = audit.ask(user -> user.gfs().balance(PERCENT));
    while (!now.done()) {
      if (world.sim.now().compareTo(end) > 0) {
        throw world.sim.failure(Rule.BALANCED, "it does not end: " + now);
      }
      world.sim.runFor(POLL);
      now = audit.ask(user -> user.gfs().balance(PERCENT));
    }
    return now;
  }

  private Map<Long, List<String>> holders(Set<Long> handles) {
    Map<Long, List<String>> holders = new TreeMap<>();
    handles.forEach(handle -> holders.put(handle, new ArrayList<>()));
    for (String server : world.servers()) {
      for (Long handle : FoundReplica.handles(world.sim.node(server).files())) {
        holders.getOrDefault(handle, new ArrayList<>()).add(server);
      }
    }
    return holders;
  }

  /** A move that was under way before may have had one replica too many. */
  private void mustKeep(Map<Long, List<String>> before, Map<Long, Integer> replication) {
    holders(before.keySet())
        .forEach(
            (handle, now) -> {
              int wanted = replication.get(handle);
              List<String> then = before.get(handle);
              if (now.size() < Math.min(wanted, then.size())
                  || GfsWorld.racks(now) < Math.min(wanted, GfsWorld.racks(then))) {
                world.sim.found(Rule.MOVE_KEEPS, handle + " went from " + then + " to " + now);
              }
            });
  }

  /** After {@link Audit#awaitReplicas}, a check finds only what too few chunkservers cause. */
  void check() {
    List<CheckedFiles> steps = checkWithoutLoss();
    long chunks = steps.stream().mapToLong(CheckedFiles::chunks).sum();
    if (chunks < audit.paths().size()) {
      throw world.sim.failure(Rule.CHECKED, "it has seen only " + chunks + " chunks");
    }
    for (FileHealth file : steps.stream().flatMap(step -> step.unhealthy().stream()).toList()) {
      int replication = audit.ask(user -> user.gfs().stat(file.path())).replication();
      if (file.lost() + file.unavailable() + file.misplaced() > 0
          || replication <= world.running()) {
        throw world.sim.failure(Rule.CHECKED, file.toString());
      }
    }
  }

  /** A few lost heartbeats make the master suspect a chunkserver, which a check rightly shows. */
  private List<CheckedFiles> checkWithoutLoss() {
    LinkProfile usual = world.sim.network().usual();
    world.sim.network().usual(usual.withDrop(0));
    world.sim.runFor(ALL_ARE_HEARD);
    List<CheckedFiles> steps =
        audit.ask(user -> user.gfs().check("/").runWith(Sink.seq(), user.system()));
    world.sim.network().usual(usual);
    return steps;
  }

  Counts exercised() {
    return Counts.NONE.with("chunks moved for an operator", moved);
  }
}
