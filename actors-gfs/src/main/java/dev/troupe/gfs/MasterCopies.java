package dev.troupe.gfs;

import dev.troupe.gfs.ReReplicationRules.Need;
import dev.troupe.net.Address;
import java.time.Duration;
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

  /** Chunks whose holders are logged in one tick, so that clients hardly wait for it. */
  private static final int MOST_LEARNED = 500;

  /** Before a chunk whose copy may have failed is tried again. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final GfsSettings settings;
  private final MasterServers servers;
  private final MasterLocations locations;
  private final MasterLeases leases;
  private final MasterChunks chunks;
  private final RandomGenerator random;
  private final Sweep sweep = new Sweep(SWEEP);
  private final TreeSet<Need> needs = new TreeSet<>();
  private final TreeMap<Long, Long> triedNanos = new TreeMap<>();
  private MasterCensus counting = new MasterCensus();
  private MasterCensus counted = MasterCensus.none();

  MasterCopies(
      GfsSettings settings,
      MasterServers servers,
      MasterLocations locations,
      MasterLeases leases,
      MasterChunks chunks,
      RandomGenerator random) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.leases = leases;
    this.chunks = chunks;
    this.random = random;
  }

  /** What was found when all chunks were last looked at. */
  MasterCensus census() {
    return counted;
  }

  /** Looks at some chunks, and begins copies. */
  void tick(MasterTurn turn) {
    triedNanos.values().removeIf(tried -> turn.nanos() - tried > PAUSE.toNanos());
    int learned = 0;
    for (MasterChunk chunk : sweep.next(turn.state().chunks())) {
      MasterFile file = turn.state().names().file(chunk.fileId());
      if (chunk.isNew() || file.isDeleted()) {
        continue;
      }
      List<MasterServer> holders = servers.withGood(chunk);
      if (learned < MOST_LEARNED && locations.learn(turn, chunk, file, holders)) {
        learned++;
      }
      counting.count(turn, file, holders, locations);
      look(turn, chunk, file, holders);
    }
    if (sweep.isAtEnd()) {
      counted = counting;
      counting = new MasterCensus();
    }
    goOn(turn);
  }

  /** Begins as many copies as may be under way at a time. */
  void goOn(MasterTurn turn) {
    int free = needs.isEmpty() ? 0 : settings.master().copiesAtOnce() - underWay();
    while (free > 0 && !needs.isEmpty()) {
      MasterChunk chunk = turn.state().chunk(needs.pollFirst().handle());
      if (chunk != null && begin(turn, chunk)) {
        free--;
      }
    }
  }

  /** How many chunks are being copied. */
  int underWay() {
    return (int) chunks.moving().stream().filter(next -> !next.joiners.isEmpty()).count();
  }

  private void look(
      MasterTurn turn, MasterChunk chunk, MasterFile file, List<MasterServer> holders) {
    boolean mayStillCome = locations.awaitsReports(turn);
    int good = holders.size();
    boolean waits = chunks.moving(chunk.handle()) != null || triedNanos.containsKey(chunk.handle());
    if (!waits && missing(turn, chunk, file, holders) > 0) {
      needs.add(new Need(good, leases.isInUse(chunk, file, turn.nanos()), chunk.handle()));
      if (needs.size() > MOST_NEEDS) {
        needs.pollLast();
      }
    } else if (!waits && canMendTorn(turn, chunk, holders)) {
      mendTorn(turn, chunk, file);
    } else if (!waits && good > file.replication() && !mayStillCome) {
      letGo(turn, chunk, file);
    }
  }

  /** A new version of all holders shows whether a torn replica has lost anything. */
  private boolean canMendTorn(MasterTurn turn, MasterChunk chunk, List<MasterServer> holders) {
    return !locations.awaitsReports(turn)
        && holders.stream().anyMatch(server -> server.replicas.get(chunk.handle()).torn())
        && holders.stream().noneMatch(server -> servers.isSuspected(server, turn.nanos()));
  }

  private void mendTorn(MasterTurn turn, MasterChunk chunk, MasterFile file) {
    triedNanos.put(chunk.handle(), turn.nanos());
    chunks.begin(turn, chunk, List.of(), leases.isInUse(chunk, file, turn.nanos()));
  }

  /** Goes on without what is too much: whoever was missing is back, or has joined unexpectedly. */
  private void letGo(MasterTurn turn, MasterChunk chunk, MasterFile file) {
    List<MasterServer> good = locations.staying(turn, servers.withGood(chunk));
    good.removeIf(server -> servers.isSuspected(server, turn.nanos()));
    Set<String> others = new TreeSet<>();
    ReReplicationRules.superfluous(good, file.replication())
        .forEach(server -> others.add(server.node()));
    if (!others.isEmpty() && !leases.isInUse(chunk, file, turn.nanos())) {
      chunks.begin(turn, chunk, others, List.of(), false);
    }
  }

  /** The replicas of retiring chunkservers do not count, once the chunk may be handed over. */
  private int missing(
      MasterTurn turn, MasterChunk chunk, MasterFile file, List<MasterServer> good) {
    int staying = locations.staying(turn, good).size();
    return ReReplicationRules.missing(
        file.replication(),
        servers.holders(chunk.handle()),
        staying < good.size() && locations.mayHandOver(turn, chunk) ? staying : good.size(),
        locations.awaitsReports(turn));
  }

  private boolean begin(MasterTurn turn, MasterChunk chunk) {
    MasterFile file = turn.state().names().file(chunk.fileId());
    List<MasterServer> good = servers.withGood(chunk);
    int missing = missing(turn, chunk, file, good);
    List<MasterServer> alive =
        servers.all().stream().filter(one -> !servers.isSuspected(one, turn.nanos())).toList();
    if (missing == 0
        || file.isDeleted()
        || chunks.moving(chunk.handle()) != null
        || good.stream().noneMatch(alive::contains)) {
      return false;
    }
    List<MasterServer> joiners =
        ReReplicationRules.joiners(
            chunk,
            file,
            locations.staying(turn, good),
            locations.staying(turn, alive),
            missing,
            random);
    if (joiners.isEmpty()) {
      // A copy's version would have mended it; with too few chunkservers none ever comes.
      if (canMendTorn(turn, chunk, good)) {
        mendTorn(turn, chunk, file);
      }
      return false;
    }
    joiners.forEach(server -> server.placed++);
    triedNanos.put(chunk.handle(), turn.nanos());
    List<Address> addresses = joiners.stream().map(server -> server.address).toList();
    return chunks.begin(turn, chunk, addresses, leases.isInUse(chunk, file, turn.nanos()));
  }
}
