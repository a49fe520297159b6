package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One change of a chunk's version. There is one before each lease (§3.1), and whenever its set of
 * replicas changes.
 *
 * <p>Why no acknowledged byte is lost, and no replica diverges:
 *
 * <ol>
 *   <li>A version is <b>raised</b> in the operation log before anybody hears of it, so its number
 *       is used once. Then its members are asked to take it. From then on each refuses mutations of
 *       lower versions; as a mutation is acknowledged only by all replicas of its version, an old
 *       primary can finish nothing once one of them has taken the next version.
 *   <li>Where a member does not take it in time, the version is given up: that member may take it
 *       later, when nobody counts on it any more. The next version is raised for the others. So
 *       every replica that ever has a version was waited for as its member.
 *   <li>Members may differ by bytes at their end that were not acknowledged. All are cut to the
 *       shortest, which has whatever was acknowledged. A torn replica may have lost acknowledged
 *       bytes, so no other is cut to its length: where it is shorter, it is left behind.
 *   <li>Replicas that are left behind may be the only good ones, so members verify their checksums
 *       first. Where there are joiners, their reads do that: they copy these bytes, and take the
 *       version only when they have them.
 *   <li>Only then the version is <b>settled</b> in the operation log, and only a settled version
 *       gets a primary. So a replica has all acknowledged bytes if and only if it has the settled
 *       version, or one that was raised after it: of those, none had a mutation, and whoever has
 *       one had the settled version before, or a copy.
 * </ol>
 *
 * <p>{@link Versions} takes it through these steps.
 */
public final class NewVersion {

  /** What is waited for. */
  enum Step {
    /** Members take the version, or make an empty replica. */
    TAKE,
    /** Those that are longer are cut. */
    CUT,
    /** Joiners copy. */
    COPY,
    /** Without joiners, members check their checksums. */
    VERIFY,
    /** Replicas that are left behind may still be read; see {@link Versions}. */
    WAIT,
    /** The primary gets its lease. */
    GRANT
  }

  /** A replica that has taken the version, and how long it is. */
  record Member(Address server, long length, boolean torn) {}

  /** An order that is not answered yet. */
  public static final class Open {
    public final Address server;
    public final ReplicaOrder order;
    public final long givenUpNanos;
    private long sentNanos;

    public Open(Address server, ReplicaOrder order, long sentNanos, long givenUpNanos) {
      this.server = server;
      this.order = order;
      this.sentNanos = sentNanos;
      this.givenUpNanos = givenUpNanos;
    }

    /** Sends the order again if it was last sent longer ago than that. */
    public void repeatAfter(Duration wait, Turn turn) {
      if (turn.nanos() - sentNanos > wait.toNanos()) {
        sentNanos = turn.nanos();
        turn.send(server, order);
      }
    }
  }

  final ChunkEntry chunk;

  /** Who copies the chunk when the members have agreed on its length. */
  public final List<Address> joiners;

  /** Chunkservers that failed to take a version on the way to this one. */
  public final Set<String> failed;

  /** By the names of their nodes. */
  final TreeMap<String, Member> members = new TreeMap<>();

  /** Whose replica each joiner copies, by the joiner's node. */
  final TreeMap<String, Address> sources = new TreeMap<>();

  Step step = Step.TAKE;

  /** Whether somebody wants to write. */
  public boolean forLease;

  /** Whether the joiner only evens out the disks, which is worth no holder's replica. */
  boolean forBalance;

  /** When the last one that is left behind has surely ended to serve reads. */
  long waitUntilNanos;

  private final TreeMap<String, Open> open = new TreeMap<>();
  private final List<Server> occupied = new ArrayList<>();

  /**
   * @param chunk raised to the version
   */
  NewVersion(ChunkEntry chunk, List<Address> joiners, Set<String> failed, boolean forLease) {
    this.chunk = chunk;
    this.joiners = List.copyOf(joiners);
    this.failed = Set.copyOf(failed);
    this.forLease = forLease;
  }

  long handle() {
    return chunk.handle();
  }

  long version() {
    return chunk.raised();
  }

  /** With which all members begin: that of the shortest that is not torn, else of the longest. */
  long length() {
    LongSummaryStatistics sure = lengths(false);
    return sure.getCount() > 0 ? sure.getMin() : lengths(true).getMax();
  }

  private LongSummaryStatistics lengths(boolean torn) {
    return members.values().stream()
        .filter(member -> member.torn() == torn)
        .mapToLong(Member::length)
        .summaryStatistics();
  }

  /** Nodes whose torn replicas lack bytes that may have been acknowledged. */
  Set<String> tooShort() {
    long length = length();
    Set<String> nodes = new TreeSet<>(members.keySet());
    nodes.removeIf(node -> members.get(node).length() >= length);
    return nodes;
  }

  /** Whether all members are torn, and this holder of the chunk may have bytes that they lack. */
  boolean needs(Server holder) {
    if (members.containsKey(holder.node()) || lengths(false).getCount() > 0) {
      return false;
    }
    ReplicaReport replica = holder.replica(handle());
    // In the settled version it may have grown since its report.
    return replica.version() == chunk.settled() || replica.length() > length();
  }

  List<Address> addresses() {
    return members.values().stream().map(Member::server).toList();
  }

  /** Counts as one of this chunkserver's copies until it is released; null for one that is gone. */
  void occupy(Server server) {
    if (server != null) {
      server.copies++;
      occupied.add(server);
    }
  }

  void release() {
    occupied.forEach(server -> server.copies--);
    occupied.clear();
  }

  void ask(Open order) {
    open.put(order.server.node(), order);
  }

  Collection<Open> open() {
    return open.values();
  }

  /**
   * Takes an answer.
   *
   * @return the order, which is not open any more; null if none is answered by this
   */
  Open answered(ReplicaDone done) {
    Open asked = open.get(done.server());
    return asked == null || asked.order.id() != done.id() ? null : open.remove(done.server());
  }

  /** Members with bytes behind the length of the version, a torn tail included. */
  List<Address> tooLong() {
    long shortest = length();
    return members.values().stream()
        .filter(member -> member.length() > shortest || member.torn())
        .map(Member::server)
        .toList();
  }
}
