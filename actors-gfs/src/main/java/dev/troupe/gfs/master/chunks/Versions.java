package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.CreateReplica;
import dev.troupe.gfs.GfsMessage.CutReplica;
import dev.troupe.gfs.GfsMessage.GrantLease;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaOrder;
import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.GfsMessage.VerifyReplica;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.chunks.NewVersion.Member;
import dev.troupe.gfs.master.chunks.NewVersion.Open;
import dev.troupe.gfs.master.chunks.NewVersion.Step;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Brings chunks to new versions, as {@link NewVersion} tells. */
public final class Versions {

  /** In an order for a chunkserver that has gone: should it return, it refuses. */
  private static final long NO_INCARNATION = -1;

  /** Versions under way beyond which no copy begins: their answers must fit the master's queue. */
  private static final int MAX_MOVING = 2_000;

  private final GfsSettings settings;
  private final Servers servers;
  private final Leases leases;
  private final Numbering numbering;
  private final Address self;
  private final TreeMap<Long, NewVersion> moving = new TreeMap<>();
  private final VersionMembers choice;
  private final VersionOrders orders;

  public Versions(
      GfsSettings settings,
      Servers servers,
      Locations locations,
      Leases leases,
      Numbering numbering,
      Address self,
      RandomGenerator random) {
    this.settings = settings;
    this.servers = servers;
    this.leases = leases;
    this.numbering = numbering;
    this.self = self;
    this.choice = new VersionMembers(servers, locations, random);
    this.orders = new VersionOrders(settings, servers, random);
  }

  /** Null if the chunk stays at its version. */
  public NewVersion moving(long handle) {
    return moving.get(handle);
  }

  /** Chunks on their way to a new version. */
  Collection<NewVersion> moving() {
    return List.copyOf(moving.values());
  }

  /** How many chunks are being copied. */
  public int copies() {
    return (int) moving.values().stream().filter(next -> !next.joiners.isEmpty()).count();
  }

  /** Whether the master can look after one more version for which no client waits. */
  public boolean hasSpace() {
    return moving.size() < MAX_MOVING;
  }

  /** In how many more copies a chunkserver may take part (§4.3). */
  int freeCopies(Server server) {
    return Math.max(0, settings.master().copiesAtOnce() - server.copies);
  }

  /** Whether each of them may verify one more replica, which reads as much as a copy. */
  boolean areFree(List<Server> members) {
    return members.stream().allMatch(server -> freeCopies(server) > 0);
  }

  private void end(long handle) {
    NewVersion ended = moving.remove(handle);
    if (ended != null) {
      ended.release();
      servers.changed(handle);
    }
  }

  /** Begins the version in which a chunk that has all its replicas gets one more. */
  void move(Turn turn, ChunkEntry chunk, Address to) {
    if (begin(turn, chunk, List.of(to), false)) {
      moving.get(chunk.handle()).forBalance = true;
    }
  }

  /** Begins a new version of a chunk; false if there is nobody to have it. */
  public boolean begin(Turn turn, ChunkEntry chunk, List<Address> joiners, boolean forLease) {
    return begin(turn, chunk, Set.of(), joiners, forLease);
  }

  /**
   * The same.
   *
   * @param failed chunkservers that are not to be members
   * @param wanted chunkservers that are to copy it
   * @param forLease whether somebody wants to write
   */
  public boolean begin(
      Turn turn, ChunkEntry chunk, Set<String> failed, List<Address> wanted, boolean forLease) {
    List<Server> members = choice.members(turn, chunk, failed, wanted);
    // Who has copied for a version that was given up is a member. As a joiner it would read
    // nothing, and no checksum would be verified before the others are left behind.
    List<Address> joiners = new ArrayList<>(wanted);
    members.forEach(member -> joiners.removeIf(joiner -> joiner.node().equals(member.node())));
    FileEntry file = turn.state().names().file(chunk.fileId());
    List<Server> makers = chunk.isNew() ? choice.makers(turn, file, members, failed) : List.of();
    end(chunk.handle());
    if (members.isEmpty() && makers.isEmpty()) {
      return false;
    }
    long version = numbering.nextVersion(turn, chunk, file);
    turn.record(
        new GfsEvent.VersionRaised(
            chunk.handle(), version, joiners.stream().map(Address::node).toList()));
    leases.end(chunk.handle());
    NewVersion next = new NewVersion(turn.state().chunk(chunk.handle()), joiners, failed, forLease);
    moving.put(chunk.handle(), next);
    choice.occupy(next, members.isEmpty() ? makers : members);
    for (Server server : members) {
      orders.ask(
          turn, next, server.address, id -> new TakeVersion(self, id, chunk.handle(), version));
    }
    for (Server server : makers) {
      server.placed++;
      orders.ask(
          turn,
          next,
          server.address,
          id ->
              new CreateReplica(
                  self, id, chunk.handle(), version, server.incarnation, file.mayOverdraw()));
    }
    return true;
  }

  /** A chunkserver tells how an order went. */
  public void done(Turn turn, ReplicaDone done) {
    NewVersion next = moving.get(done.handle());
    Open asked = next == null ? null : next.answered(done);
    if (asked == null || isGone(turn, next)) {
      return;
    }
    if (done.refusal() != null) {
      without(turn, next, Set.of(atFault(asked.order, done)));
      return;
    }
    if (done.length() < minLength(turn, next)) {
      leaveBehind(turn, next, Set.of(done.server()));
      return;
    }
    if (next.step != Step.GRANT) {
      next.members.put(done.server(), new Member(asked.server, done.length(), done.torn()));
    }
    if (next.open().isEmpty()) {
      goOn(turn, next, asked);
    }
  }

  /** Where a copy finds damage, it is that of the replica which is copied (§5.2). */
  private String atFault(ReplicaOrder order, ReplicaDone done) {
    if (order instanceof CopyReplica copy && done.refusal() == Refusal.DAMAGED) {
      Server source = servers.get(copy.from().node());
      if (source != null) {
        source.foundDamaged(done.handle());
      }
      return copy.from().node();
    }
    return done.server();
  }

  /** Whether the chunk was forgotten meanwhile, or a higher version was reported. */
  private boolean isGone(Turn turn, NewVersion next) {
    ChunkEntry now = turn.state().chunk(next.handle());
    boolean gone = now == null || now.raised() > next.version();
    if (gone) {
      end(next.handle());
    }
    return gone;
  }

  /** Others are cut to the shortest replica, so one that has lost bytes must not be among them. */
  private static long minLength(Turn turn, NewVersion next) {
    // A part's chunk has another index once the part is joined.
    return file(turn, next).minLength(turn.state().chunk(next.handle()).index());
  }

  /** Not the one with which the version began: a chunk that was shared may have outlived that. */
  private static FileEntry file(Turn turn, NewVersion next) {
    return turn.state().names().file(turn.state().chunk(next.handle()).fileId());
  }

  private void goOn(Turn turn, NewVersion next, Open last) {
    switch (next.step) {
      case TAKE -> agreeOnLength(turn, next);
      case CUT -> copyOrVerify(turn, next);
      case COPY, VERIFY -> letGo(turn, next);
      case WAIT -> settle(turn, next);
      case GRANT -> {
        end(next.handle());
        leases.granted(turn, next, last.server);
      }
    }
  }

  private void agreeOnLength(Turn turn, NewVersion next) {
    // An open pack may have acknowledged bytes behind its published ones.
    FileEntry file = file(turn, next);
    boolean known = minLength(turn, next) > 0 && !(file.isPack() && file.isOpen());
    if (!next.tooShort().isEmpty()) {
      leaveBehind(turn, next, next.tooShort());
    } else if (!known && isAnotherNeeded(turn, next)) {
      end(next.handle()); // Tried again until that holder answers or is missing.
    } else {
      cut(turn, next);
    }
  }

  private boolean isAnotherNeeded(Turn turn, NewVersion next) {
    return servers.withGood(next.chunk).stream()
        .filter(server -> turn.state().holders().mayBeMember(server.node(), next.chunk))
        .anyMatch(next::needs);
  }

  private void cut(Turn turn, NewVersion next) {
    next.step = Step.CUT;
    long length = next.length();
    for (Address server : next.tooLong()) {
      orders.ask(
          turn,
          next,
          server,
          id -> new CutReplica(self, id, next.handle(), next.version(), length));
    }
    if (next.open().isEmpty()) {
      copyOrVerify(turn, next);
    }
  }

  private void copyOrVerify(Turn turn, NewVersion next) {
    if (next.chunk.isNew() || !next.joiners.isEmpty()) {
      copy(turn, next);
      return;
    }
    next.step = Step.VERIFY;
    long nanos = LeaseRules.copyNanos(next.length(), settings.master().copyBytesPerSecond());
    for (Address server : next.addresses()) {
      orders.ask(
          turn,
          next,
          server,
          nanos,
          id -> new VerifyReplica(self, id, next.handle(), next.version()));
    }
  }

  private void copy(Turn turn, NewVersion next) {
    next.step = Step.COPY;
    long length = next.length();
    long rate = settings.master().copyBytesPerSecond();
    for (Address joiner : next.joiners) {
      Address from = next.sources.get(joiner.node());
      Server known = servers.get(joiner.node());
      long incarnation = known == null ? NO_INCARNATION : known.incarnation;
      orders.ask(
          turn,
          next,
          joiner,
          LeaseRules.copyNanos(length, rate),
          id ->
              new CopyReplica(
                  self,
                  id,
                  next.handle(),
                  next.version(),
                  length,
                  from,
                  next.version(),
                  next.forLease ? 0 : rate,
                  next.handle(),
                  incarnation));
    }
    if (next.open().isEmpty()) {
      letGo(turn, next);
    }
  }

  /**
   * Waits until nobody reads from those that are left behind: the end of a file of records would be
   * an old one there.
   */
  private void letGo(Turn turn, NewVersion next) {
    next.step = Step.WAIT;
    next.release();
    next.waitUntilNanos = turn.nanos();
    if (file(turn, next).kind() == FileKind.RECORDS) {
      for (Server server : servers.withGood(next.chunk)) {
        long end = server.heardNanos + settings.serverLease().toNanos();
        if (!next.members.containsKey(server.node()) && end - next.waitUntilNanos > 0) {
          next.waitUntilNanos = end;
        }
      }
    }
    if (next.waitUntilNanos == turn.nanos()) {
      settle(turn, next);
    }
  }

  private void settle(Turn turn, NewVersion next) {
    List<String> holders = List.copyOf(next.members.keySet());
    Set<String> retired = new TreeSet<>(holders);
    retired.removeIf(node -> turn.state().holders().mayBeMember(node, next.chunk));
    if (!retired.isEmpty()) {
      // They were chosen before they retired, and may have been told since that they can leave.
      leaveBehind(turn, next, retired);
      return;
    }
    turn.record(new GfsEvent.VersionSettled(next.handle(), next.version(), holders));
    leases.seals().settled(turn, next);
    if (!next.forLease || leases.isClosed(next.chunk.fileId())) {
      end(next.handle());
      return;
    }
    next.step = Step.GRANT;
    long chunkSize = file(turn, next).chunkSize();
    List<Address> replicas = next.addresses();
    Address primary = LeaseRules.primary(next.handle(), next.version(), replicas);
    orders.ask(
        turn,
        next,
        primary,
        id ->
            new GrantLease(
                self,
                id,
                next.handle(),
                next.version(),
                next.length(),
                settings.lease().toMillis(),
                replicas,
                chunkSize));
  }

  /** The version cannot be had with these: the next one for the others. */
  private void without(Turn turn, NewVersion next, Set<String> alsoFailed) {
    boolean joins = next.joiners.stream().anyMatch(one -> !alsoFailed.contains(one.node()));
    if (next.forLease || (joins && !next.forBalance)) {
      leaveBehind(turn, next, alsoFailed);
    } else {
      // Nothing is won by it: those that are away now would be stale when they are back.
      end(next.handle());
    }
  }

  private void leaveBehind(Turn turn, NewVersion next, Set<String> nodes) {
    Set<String> failed = new TreeSet<>(next.failed);
    failed.addAll(nodes);
    List<Address> joiners = new ArrayList<>(next.joiners);
    joiners.removeIf(server -> failed.contains(server.node()));
    begin(turn, turn.state().chunk(next.handle()), failed, joiners, next.forLease);
  }

  /** Repeats orders that are not answered, and gives up those that are late. */
  public void tick(Turn turn) {
    for (NewVersion next : moving()) {
      if (isGone(turn, next)) {
        continue;
      }
      Set<String> failed = orders.late(turn.nanos(), next);
      if (!failed.isEmpty()) {
        without(turn, next, failed);
      } else if (next.step == Step.WAIT && turn.nanos() - next.waitUntilNanos >= 0) {
        settle(turn, next);
      } else {
        orders.repeat(turn, next);
      }
    }
  }
}
