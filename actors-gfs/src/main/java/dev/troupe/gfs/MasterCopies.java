package dev.troupe.gfs;

import dev.troupe.gfs.ReReplicationRules.Need;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Gives chunks the replicas that they miss (§4.3): some at a time, those with the fewest first. A
 * replica joins through a new version, whether somebody writes to the chunk or not.
 */
final class MasterCopies {

  private static final int SWEEP = 5_000;

  /** What is remembered of chunks that wait for their turn; the sweep finds the others again. */
  private static final int MOST_NEEDS = 10_000;

  /** Before a chunk whose copy may have failed is tried again. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final GfsSettings settings;
  private final MasterServers servers;
  private final MasterLeases leases;
  private final MasterChunks chunks;
  private final RandomGenerator random;
  private final Sweep sweep = new Sweep(SWEEP);
  private final TreeSet<Need> needs = new TreeSet<>();
  private final TreeMap<Long, Long> triedNanos = new TreeMap<>();
  private int counted;
  private int below;

  MasterCopies(
      GfsSettings settings,
      MasterServers servers,
      MasterLeases leases,
      MasterChunks chunks,
      RandomGenerator random) {
    this.settings = settings;
    this.servers = servers;
    this.leases = leases;
    this.chunks = chunks;
    this.random = random;
  }

  /** How many chunks had too few replicas when all were last looked at. */
  int below() {
    return below;
  }

  /**
   * Looks at some chunks, and begins copies.
   *
   * @param mayStillCome whether chunkservers may not have registered yet
   */
  void tick(MasterTurn turn, boolean mayStillCome) {
    triedNanos.values().removeIf(tried -> turn.nanos() - tried > PAUSE.toNanos());
    for (MasterChunk chunk : sweep.next(turn.state().chunks())) {
      look(turn, chunk, mayStillCome);
    }
    if (sweep.isAtEnd()) {
      below = counted;
      counted = 0;
    }
    int free = settings.master().copiesAtOnce() - underWay();
    while (free > 0 && !needs.isEmpty()) {
      MasterChunk chunk = turn.state().chunk(needs.pollFirst().handle());
      if (chunk != null && begin(turn, chunk, mayStillCome)) {
        free--;
      }
    }
  }

  /** How many chunks are being copied. */
  int underWay() {
    return (int) chunks.moving().stream().filter(next -> !next.joiners.isEmpty()).count();
  }

  private void look(MasterTurn turn, MasterChunk chunk, boolean mayStillCome) {
    MasterFile file = turn.state().names().file(chunk.fileId());
    if (chunk.isNew() || file.isDeleted()) {
      return;
    }
    List<MasterServer> holders = servers.withGood(chunk);
    int good = holders.size();
    if (good < file.replication()) {
      counted++;
    }
    boolean waits = chunks.moving(chunk.handle()) != null || triedNanos.containsKey(chunk.handle());
    if (!waits && missing(chunk, file, good, mayStillCome) > 0) {
      needs.add(new Need(good, isInUse(chunk, file, turn.nanos()), chunk.handle()));
      if (needs.size() > MOST_NEEDS) {
        needs.pollLast();
      }
    } else if (!waits && !mayStillCome && canMendTorn(chunk, holders, turn.nanos())) {
      triedNanos.put(chunk.handle(), turn.nanos());
      chunks.begin(turn, chunk, List.of(), isInUse(chunk, file, turn.nanos()));
    } else if (!waits && good > file.replication() && !mayStillCome) {
      letGo(turn, chunk, file);
    }
  }

  /** A new version of all holders shows whether a torn replica has lost anything. */
  private boolean canMendTorn(MasterChunk chunk, List<MasterServer> holders, long nanos) {
    return holders.stream().anyMatch(server -> server.replicas.get(chunk.handle()).torn())
        && holders.stream().noneMatch(server -> servers.isSuspected(server, nanos));
  }

  /** Goes on without what is too much: whoever was missing is back, or has joined unexpectedly. */
  private void letGo(MasterTurn turn, MasterChunk chunk, MasterFile file) {
    List<MasterServer> good = new ArrayList<>(servers.withGood(chunk));
    good.removeIf(server -> servers.isSuspected(server, turn.nanos()));
    Set<String> others = new TreeSet<>();
    ReReplicationRules.superfluous(good, file.replication())
        .forEach(server -> others.add(server.node()));
    if (!others.isEmpty() && !isInUse(chunk, file, turn.nanos())) {
      chunks.begin(turn, chunk, others, List.of(), false);
    }
  }

  private int missing(MasterChunk chunk, MasterFile file, int good, boolean mayStillCome) {
    return ReReplicationRules.missing(
        file.replication(), servers.holders(chunk.handle()), good, mayStillCome);
  }

  private boolean isInUse(MasterChunk chunk, MasterFile file, long nanos) {
    HeldLease lease = leases.of(chunk.handle());
    return lease != null && file.isOpen() && LeaseRules.isInUse(lease, settings, nanos);
  }

  private boolean begin(MasterTurn turn, MasterChunk chunk, boolean mayStillCome) {
    MasterFile file = turn.state().names().file(chunk.fileId());
    List<MasterServer> good = servers.withGood(chunk);
    int missing = missing(chunk, file, good.size(), mayStillCome);
    List<MasterServer> alive =
        servers.all().stream().filter(one -> !servers.isSuspected(one, turn.nanos())).toList();
    if (missing == 0
        || file.isDeleted()
        || chunks.moving(chunk.handle()) != null
        || good.stream().noneMatch(alive::contains)) {
      return false;
    }
    List<MasterServer> joiners =
        ReReplicationRules.joiners(chunk, file, good, alive, missing, random);
    if (joiners.isEmpty()) {
      return false;
    }
    joiners.forEach(server -> server.placed++);
    triedNanos.put(chunk.handle(), turn.nanos());
    List<Address> addresses = joiners.stream().map(server -> server.address).toList();
    return chunks.begin(turn, chunk, addresses, isInUse(chunk, file, turn.nanos()));
  }
}
