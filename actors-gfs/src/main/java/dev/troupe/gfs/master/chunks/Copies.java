package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.chunks.ReReplicationRules.Need;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Gives chunks the replicas that they miss, those with the fewest first, and takes away those that
 * are too many (§4.3). A replica joins through a new version, whether somebody writes to the chunk
 * or not. Each chunkserver takes part in a few copies at a time, so more of them repair faster.
 *
 * <p>The master looks at a chunk when its replicas have changed, and at all others in a slow sweep.
 */
public final class Copies {

  /** Chunks of each urgency that are tried in vain, after a version has ended and in a tick. */
  private static final int TRIES = 32;

  private static final int TRIES_IN_A_TICK = 1_000;

  /** Chunks with too few replicas that a tick looks at again. */
  private static final int RECHECKED = 1_000;

  /** Chunks whose holders are logged in one tick, so that clients hardly wait for it. */
  private static final int MAX_LEARNED = 500;

  /** Before a chunk whose copy may have failed is tried again. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /**
   * @param replicas the good ones that the chunk had when it was tried
   */
  private record Pause(long sinceNanos, int replicas) {}

  private enum Tried {
    BEGUN,
    NOTHING_TO_DO,
    HOLDERS_BUSY,
    JOINERS_BUSY,
    NO_JOINER
  }

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Leases leases;
  private final Versions chunks;
  private final RandomGenerator random;
  private final ChunkSweep sweep = new ChunkSweep();
  private final UnderReplicatedChunks underReplicated = new UnderReplicatedChunks();
  private final TreeMap<Need, HandleSet> needs = new TreeMap<>();
  private final TreeMap<Long, Pause> pauses = new TreeMap<>();

  /** Of chunks that move, the node that is to lose its replica. */
  private final TreeMap<Long, String> leaving = new TreeMap<>();

  /** A new master does not know what is missing with a chunkserver that it has never heard of. */
  private boolean hurries = true;

  private boolean severalRacks;
  private boolean repairWaits;
  private int learned;

  public Copies(
      GfsSettings settings,
      Servers servers,
      Locations locations,
      Leases leases,
      Versions chunks,
      RandomGenerator random) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.leases = leases;
    this.chunks = chunks;
    this.random = random;
  }

  public UnderReplicatedChunks underReplicated() {
    return underReplicated;
  }

  /** Whether chunks wait for replicas only because chunkservers are busy. */
  boolean repairs() {
    return repairWaits;
  }

  /** Looks at some chunks, and begins copies. */
  public void tick(Turn turn) {
    for (var all = pauses.entrySet().iterator(); all.hasNext(); ) {
      var pause = all.next();
      if (turn.nanos() - pause.getValue().sinceNanos() > PAUSE.toNanos()) {
        servers.changed(pause.getKey());
        all.remove();
      }
    }
    severalRacks = locations.hasSeveralRacks(turn);
    learned = 0;
    repairWaits = false;
    if (!locations.takesFirstReports(turn)) {
      sweep(turn);
      underReplicated.recheck(RECHECKED, handle -> check(turn, handle));
    }
    goOn(turn, TRIES_IN_A_TICK);
  }

  private void sweep(Turn turn) {
    int parts = hurries && !locations.hasJustBegun(turn) ? ChunkSweep.HURRIED : 1;
    int part = hurries ? ChunkSweep.PART : ChunkSweep.slowPart(turn.state());
    for (int i = 0; i < parts; i++) {
      sweep.next(turn.state(), part).forEach(chunk -> check(turn, chunk));
      if (sweep.isAtEnd()) {
        underReplicated.isWhole();
        hurries = false;
        return;
      }
    }
  }

  /** Counts a chunk, and notes what it needs. */
  public void check(Turn turn, long handle) {
    ChunkEntry chunk = turn.state().chunk(handle);
    if (chunk == null) {
      underReplicated.forget(handle);
    } else {
      check(turn, chunk);
    }
  }

  private void check(Turn turn, ChunkEntry chunk) {
    FileEntry file = turn.state().names().file(chunk.fileId());
    if (chunk.isNew() || file.isDeleted()) {
      underReplicated.forget(chunk.handle());
      return;
    }
    List<Server> good = servers.withGood(chunk);
    if (learned < MAX_LEARNED && locations.learn(turn, chunk, file, good)) {
      learned++;
    }
    underReplicated.count(turn, chunk, file, good, locations);
    Pause pause = pauses.get(chunk.handle());
    if (pause != null && pause.replicas() < good.size() && good.size() < file.replication()) {
      pauses.remove(chunk.handle()); // The copy has succeeded, and the chunk needs another.
    }
    Need need = need(turn, chunk, file, good);
    if (need != null) {
      needs.computeIfAbsent(need, none -> new HandleSet()).add(chunk.handle());
    }
  }

  /** Null if nothing is to be done now. */
  private Need need(Turn turn, ChunkEntry chunk, FileEntry file, List<Server> good) {
    if (good.isEmpty()
        || chunks.moving(chunk.handle()) != null
        || pauses.containsKey(chunk.handle())) {
      return null;
    }
    if (missing(turn, chunk, file, good) > 0) {
      return new Need(file.isHidden(), good.size(), leases.isInUse(chunk, file, turn.nanos()));
    }
    boolean untidy =
        hasTooMany(turn, file, good)
            || canMendTorn(turn, chunk, good)
            || canSpread(turn, chunk, good);
    return untidy ? Need.TIDYING : null;
  }

  /** Begins more, since a version has ended. */
  public void goOn(Turn turn) {
    goOn(turn, TRIES);
  }

  private void goOn(Turn turn, int tries) {
    needs.forEach((need, handles) -> goOn(turn, need, handles, tries));
    needs.values().removeIf(HandleSet::isEmpty);
  }

  private void goOn(Turn turn, Need need, HandleSet handles, int tries) {
    int placing = 1 + servers.all().size() / 16; // Looks at every chunkserver.
    int left = tries;
    for (int i = handles.size(); i > 0 && left > 0 && chunks.hasSpace(); i--) {
      long handle = handles.next();
      Tried tried = begin(turn, turn.state().chunk(handle));
      boolean waits = tried == Tried.HOLDERS_BUSY || tried == Tried.JOINERS_BUSY;
      handles.set(handle, waits);
      repairWaits |= waits && !need.equals(Need.TIDYING);
      if (tried != Tried.BEGUN) {
        left -= tried == Tried.JOINERS_BUSY || tried == Tried.NO_JOINER ? placing : 1;
      }
    }
  }

  private Tried begin(Turn turn, ChunkEntry chunk) {
    FileEntry file = chunk == null ? null : turn.state().names().file(chunk.fileId());
    if (file == null || file.isDeleted()) {
      return Tried.NOTHING_TO_DO;
    }
    List<Server> good = servers.withGood(chunk);
    if (need(turn, chunk, file, good) == null) {
      return Tried.NOTHING_TO_DO;
    }
    int missing = missing(turn, chunk, file, good);
    if (missing > 0) {
      Tried tried = copy(turn, chunk, file, good, missing);
      // A copy's version would have mended it; with too few chunkservers none ever comes.
      boolean mends = tried == Tried.NO_JOINER && canMendTorn(turn, chunk, good);
      return mends ? mendTorn(turn, chunk, file, good) : tried;
    } else if (canMendTorn(turn, chunk, good)) {
      return mendTorn(turn, chunk, file, good);
    }
    return hasTooMany(turn, file, good)
        ? letGo(turn, chunk, file, good)
        : copy(turn, chunk, file, good, 0);
  }

  /** A new version of all holders shows whether a torn replica has lost anything. */
  private boolean canMendTorn(Turn turn, ChunkEntry chunk, List<Server> holders) {
    return !locations.awaitsReports(turn)
        && holders.stream().anyMatch(server -> server.replica(chunk.handle()).torn())
        && servers.areHeard(holders, turn.nanos());
  }

  private Tried mendTorn(Turn turn, ChunkEntry chunk, FileEntry file, List<Server> good) {
    if (!chunks.areFree(good)) {
      return Tried.HOLDERS_BUSY;
    }
    pauses.put(chunk.handle(), new Pause(turn.nanos(), good.size()));
    chunks.begin(turn, chunk, List.of(), leases.isInUse(chunk, file, turn.nanos()));
    return Tried.BEGUN;
  }

  /** A chunk that one rack has alone gets a replica in another, and then has one too many. */
  private boolean canSpread(Turn turn, ChunkEntry chunk, List<Server> good) {
    return severalRacks && PlacementRules.isMisplaced(good) && mayMove(turn, chunk, good);
  }

  /** Whether nobody would wait for a move, or be left behind by it. */
  boolean mayMove(Turn turn, ChunkEntry chunk, List<Server> good) {
    return !locations.awaitsReports(turn)
        && leases.of(chunk.handle()) == null
        && chunks.moving(chunk.handle()) == null
        && servers.areHeard(good, turn.nanos())
        && locations.staying(turn, good).size() == good.size();
  }

  /** Copies a chunk; the replica on {@code from} is then the one too many. */
  void move(Turn turn, ChunkEntry chunk, Server from, Server to) {
    leaving.put(chunk.handle(), from.node());
    pauses.remove(chunk.handle()); // Else the surplus would have to wait.
    to.placed++;
    chunks.move(turn, chunk, to.address);
  }

  /** Whether the chunk waits for its chunkservers, to lose a replica or to be mended. */
  boolean isTidying(long handle) {
    return needs.containsKey(Need.TIDYING) && needs.get(Need.TIDYING).contains(handle);
  }

  void moveEnded(long handle) {
    leaving.remove(handle);
  }

  private boolean hasTooMany(Turn turn, FileEntry file, List<Server> good) {
    return good.size() > file.replication() && !locations.awaitsReports(turn);
  }

  /** Goes on without what is too much: whoever was missing is back, or the chunk moves. */
  private Tried letGo(Turn turn, ChunkEntry chunk, FileEntry file, List<Server> all) {
    List<Server> good = locations.staying(turn, all);
    good.removeIf(server -> servers.isSuspected(server, turn.nanos()));
    List<Server> others =
        ReReplicationRules.superfluous(good, file.replication(), leaving.get(chunk.handle()));
    if (others.isEmpty() || leases.isInUse(chunk, file, turn.nanos())) {
      return Tried.NOTHING_TO_DO;
    }
    good.removeAll(others);
    if (!chunks.areFree(good)) {
      return Tried.HOLDERS_BUSY;
    }
    Set<String> nodes = new TreeSet<>();
    others.forEach(server -> nodes.add(server.node()));
    pauses.put(chunk.handle(), new Pause(turn.nanos(), all.size()));
    chunks.begin(turn, chunk, nodes, List.of(), false);
    return Tried.BEGUN;
  }

  /** The replicas of retiring chunkservers do not count, once the chunk may be handed over. */
  private int missing(Turn turn, ChunkEntry chunk, FileEntry file, List<Server> good) {
    int staying = locations.staying(turn, good).size();
    if (staying >= file.replication()) {
      return 0;
    }
    return ReReplicationRules.missing(
        file.replication(),
        servers.holders(chunk.handle()).size(),
        staying < good.size() && locations.mayHandOver(turn, chunk) ? staying : good.size(),
        locations.awaitsReports(turn));
  }

  /**
   * @param missing 0 for one copy into another rack
   */
  private Tried copy(Turn turn, ChunkEntry chunk, FileEntry file, List<Server> good, int missing) {
    List<Server> sources = new ArrayList<>(good);
    sources.removeIf(server -> servers.isSuspected(server, turn.nanos()));
    int free = sources.stream().mapToInt(chunks::freeCopies).sum();
    if (free == 0) {
      return sources.isEmpty() ? Tried.NOTHING_TO_DO : Tried.HOLDERS_BUSY;
    }
    List<Server> others = locations.staying(turn);
    others.removeIf(
        server ->
            servers.isSuspected(server, turn.nanos())
                || (missing == 0 && server.rack.equals(good.get(0).rack)));
    List<Server> chosen =
        ReReplicationRules.joiners(
            file.chunkSize(),
            locations.staying(turn, good),
            servers.holders(chunk.handle()),
            others,
            Math.min(Math.max(1, missing), free),
            settings.master().copiesAtOnce(),
            random);
    // Rather later than into a worse place.
    List<Server> joiners =
        chosen.stream().takeWhile(server -> chunks.freeCopies(server) > 0).toList();
    if (joiners.isEmpty()) {
      return chosen.isEmpty() ? Tried.NO_JOINER : Tried.JOINERS_BUSY;
    }
    joiners.forEach(server -> server.placed++);
    pauses.put(chunk.handle(), new Pause(turn.nanos(), good.size()));
    List<Address> addresses = joiners.stream().map(server -> server.address).toList();
    chunks.begin(turn, chunk, addresses, leases.isInUse(chunk, file, turn.nanos()));
    return Tried.BEGUN;
  }
}
