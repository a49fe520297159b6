package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkHolders;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Compares who should have a chunk, by the operation log, with who has reported it: which holders
 * are only away, which count, and when a chunk is lost.
 */
public final class Locations {
  private final GfsSettings settings;
  private final Servers servers;
  private final ExpectedServers expectedServers;
  private final long sinceNanos;
  private long tickNanos;
  private long awaitsUntilNanos;

  /** Until when the first registrations of this incarnation of the master count as under way. */
  private long reportsUntilNanos;

  /**
   * @param sinceNanos when this incarnation of the master began
   */
  public Locations(
      GfsSettings settings, Servers servers, ExpectedServers expectedServers, long sinceNanos) {
    this.settings = settings;
    this.servers = servers;
    this.expectedServers = expectedServers;
    this.sinceNanos = sinceNanos;
    this.tickNanos = sinceNanos;
    this.reportsUntilNanos = sinceNanos;
    this.awaitsUntilNanos = sinceNanos + settings.master().missingAfter().toNanos();
  }

  /** A master that stood still has heard nobody, so the chunkservers' silence means nothing. */
  public void tick(long nanos) {
    Duration standstill = Duration.ofNanos(nanos - tickNanos);
    if (standstill.compareTo(settings.master().missingAfter().dividedBy(2)) > 0) {
      awaitsUntilNanos = nanos + settings.master().missingAfter().toNanos();
    }
    tickNanos = nanos;
  }

  /** Whether even chunkservers that run may not have registered yet. */
  public boolean hasJustBegun(Turn turn) {
    return turn.nanos() - sinceNanos < settings.master().startWait().toNanos()
        || takesFirstReports(turn);
  }

  /**
   * A part of a registration has come, and more follow. Millions of replicas take longer than
   * {@code start-wait} and {@code missing-after}, so a new master's waiting lasts while they come.
   */
  void reportsGoOn(Turn turn) {
    if (hasJustBegun(turn)) {
      reportsUntilNanos = turn.nanos() + settings.master().suspectAfter().toNanos();
    }
  }

  /** Whether a new master is still being told where the chunks are. */
  boolean takesFirstReports(Turn turn) {
    return turn.nanos() - reportsUntilNanos < 0;
  }

  /** Whether a chunkserver that is not registered may only be starting again. */
  public boolean awaitsReports(Turn turn) {
    return turn.nanos() - awaitsUntilNanos < 0 || takesFirstReports(turn);
  }

  /** Whether no chunkserver has the chunk, or has had it within {@code missing-after}. */
  public boolean isLost(Turn turn, ChunkEntry chunk) {
    return !chunk.isNew() && !awaitsReports(turn) && servers.withGood(chunk).isEmpty();
  }

  /** Whether enough holders are known for a new version, see {@link LeaseRules#mayBegin}. */
  public boolean mayBegin(Turn turn, ChunkEntry chunk, FileEntry file) {
    List<Server> known =
        chunk.isNew()
            ? staying(turn).stream().filter(one -> one.hasReported && !one.measuring).toList()
            : servers.withGood(chunk);
    int expected = Math.max(file.replication(), turn.state().holders().of(chunk).size());
    return LeaseRules.mayBegin(
        known, expected, hasJustBegun(turn) || (awaitsReports(turn) && expectsMore(turn.nanos())));
  }

  private boolean expectsMore(long nanos) {
    return expectedServers.expectsMore(nanos)
        || servers.all().stream()
            .anyMatch(one -> one.measuring && !servers.isSuspected(one, nanos));
  }

  /** The registered chunkservers that do not retire. */
  public List<Server> staying(Turn turn) {
    return staying(turn, servers.all());
  }

  /** How many they are. */
  int countStaying(Turn turn) {
    long retiring =
        turn.state().holders().retiring().stream().filter(one -> servers.get(one) != null).count();
    return servers.all().size() - (int) retiring;
  }

  /** Whether they stand in more than one rack. */
  public boolean hasSeveralRacks(Turn turn) {
    List<Server> all = staying(turn);
    return all.size() > 1 && !PlacementRules.isMisplaced(all);
  }

  /** Those of them that do not retire. */
  public List<Server> staying(Turn turn, Collection<Server> all) {
    List<Server> staying = new ArrayList<>(all);
    ChunkHolders holders = turn.state().holders();
    if (!holders.retiring().isEmpty()) {
      staying.removeIf(server -> holders.isRetiring(server.node()));
    }
    return staying;
  }

  /** Holders of the chunk that stay and are silent, but not missing yet. */
  SortedSet<String> away(Turn turn, ChunkEntry chunk) {
    SortedSet<String> away = new TreeSet<>();
    for (String node : turn.state().holders().of(chunk)) {
      Server server = servers.get(node);
      if (server == null ? awaitsReports(turn) : servers.isSuspected(server, turn.nanos())) {
        away.add(node);
      }
    }
    away.removeAll(turn.state().holders().retiring());
    return away;
  }

  /**
   * Whether all staying holders of the chunk answer. Until then it is not handed over: the new
   * version would make the replicas of the silent ones stale.
   */
  boolean mayHandOver(Turn turn, ChunkEntry chunk) {
    boolean unknown = turn.state().holders().of(chunk).isEmpty() && awaitsReports(turn);
    return !hasJustBegun(turn) && !unknown && away(turn, chunk).isEmpty();
  }

  /** Whether these replicas of staying chunkservers are all that the chunk needs, or can get. */
  boolean areEnough(Turn turn, ChunkEntry chunk, List<Server> kept) {
    int replication = turn.state().names().file(chunk.fileId()).replication();
    return mayHandOver(turn, chunk)
        && kept.size() >= RetirementRules.needed(replication, countStaying(turn));
  }

  /**
   * Logs the holders of a chunk that was settled without naming them, once they have reported.
   *
   * @return whether there was something to log
   */
  boolean learn(Turn turn, ChunkEntry chunk, FileEntry file, List<Server> good) {
    ChunkHolders holders = turn.state().holders();
    if (chunk.raised() != chunk.settled()
        || (awaitsReports(turn) && good.size() < file.replication())) {
      return false;
    }
    List<String> known = holders.of(chunk);
    if (good.stream().allMatch(server -> known.contains(server.node()))) {
      return false;
    }
    SortedSet<String> nodes = new TreeSet<>(known);
    for (Server server : good) {
      if (holders.mayBeMember(server.node(), chunk)) {
        nodes.add(server.node());
      }
    }
    if (nodes.size() == known.size()) {
      return false;
    }
    turn.record(new GfsEvent.VersionSettled(chunk.handle(), chunk.settled(), List.copyOf(nodes)));
    return true;
  }
}
