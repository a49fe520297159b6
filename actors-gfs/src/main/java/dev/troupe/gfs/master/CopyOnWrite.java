package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.chunks.LeaseRules;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.NewVersion.Open;
import dev.troupe.gfs.master.chunks.PlacementRules;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Gives a writer a copy of its file's sealed last chunk (§3.4). The chunk's holders copy it on
 * their own disks; only where they are too few, others copy it from them.
 *
 * <p>Readers keep the old chunk until all copies are durable. So long the new one belongs to a
 * draft of the master's own, which is collected like any other if the master dies. If one copy
 * fails, all begins again under a new handle: so whoever has a chunk's version is its holder.
 */
final class CopyOnWrite {

  /**
   * One attempt.
   *
   * @param ask of the writer that came first; the others ask again
   * @param failed chunkservers that have failed in earlier attempts
   * @param open the orders without an answer, by node
   */
  private record Copy(
      AskLease ask,
      long source,
      long draftId,
      ChunkEntry chunk,
      List<String> holders,
      Set<String> failed,
      TreeMap<String, Open> open) {}

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Address self;
  private final RandomGenerator random;

  /** By the new handle. */
  private final TreeMap<Long, Copy> copies = new TreeMap<>();

  private final TreeSet<Long> fileIds = new TreeSet<>();

  CopyOnWrite(
      GfsSettings settings,
      Servers servers,
      Locations locations,
      Address self,
      RandomGenerator random) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.self = self;
    this.random = random;
  }

  /** Begins the copy, or tells the writer to ask again. */
  void ask(Turn turn, AskLease ask, FileEntry file) {
    if (fileIds.contains(file.id())) {
      refuse(turn, ask, Refusal.NOT_YET, "its last chunk is being copied");
    } else if (copies.size() > settings.master().copiesAtOnce() * servers.all().size()) {
      refuse(turn, ask, Refusal.BUSY, "too many chunks are being copied");
    } else {
      begin(turn, ask, file, Set.of());
    }
  }

  private void begin(Turn turn, AskLease ask, FileEntry file, Set<String> failed) {
    ChunkEntry source = turn.state().chunk(file.chunks().get(file.chunks().size() - 1));
    List<Server> holders = usable(turn, servers.withGood(source), Set.of());
    if (holders.isEmpty() || !locations.mayBegin(turn, source, file)) {
      String text =
          locations.isLost(turn, source)
              ? RefusalTexts.lost(source.index(), turn.state().holders().of(source))
              : "no chunkserver that has the last chunk answers";
      refuse(turn, ask, Refusal.NOT_YET, text);
      return;
    }
    List<Server> makers = makers(turn, file, holders, failed);
    if (makers.isEmpty()) {
      refuse(turn, ask, Refusal.NO_ROOM, "no chunkserver can take a copy of the last chunk");
      return;
    }
    long draftId = turn.state().nextFileId();
    long handle = turn.state().nextHandle();
    turn.record(new GfsEvent.DraftOpened(draftId, file.chunkSize(), file.replication()));
    turn.record(new GfsEvent.ChunkAdded(draftId, handle));
    // The copy's versions go on above those of its source.
    turn.record(new GfsEvent.VersionRaised(handle, source.raised() + 1, List.of()));
    List<String> nodes = makers.stream().map(Server::node).sorted().toList();
    Copy copy =
        new Copy(
            ask,
            source.handle(),
            draftId,
            turn.state().chunk(handle),
            nodes,
            failed,
            new TreeMap<>());
    copies.put(handle, copy);
    fileIds.add(file.id());
    List<Server> trusted = usable(turn, holders, failed);
    List<Server> sources = trusted.isEmpty() ? holders : trusted;
    for (Server maker : makers) {
      Server from = holders.contains(maker) ? maker : sources.get(random.nextInt(sources.size()));
      maker.placed++;
      order(turn, copy, maker, from.address, source, file.length() % file.chunkSize());
    }
  }

  private List<Server> usable(Turn turn, List<Server> all, Set<String> failed) {
    List<Server> usable = new ArrayList<>(all);
    usable.removeIf(one -> failed.contains(one.node()) || servers.isSuspected(one, turn.nanos()));
    return usable;
  }

  private List<Server> makers(Turn turn, FileEntry file, List<Server> holders, Set<String> failed) {
    List<Server> local = usable(turn, locations.staying(turn, holders), failed);
    local.removeIf(server -> !server.takesReplicas());
    List<Server> makers =
        new ArrayList<>(
            PlacementRules.choose(local, Set.of(), file.replication(), file.chunkSize(), random));
    int missing = file.replication() - makers.size();
    if (missing > 0) {
      List<Server> others = usable(turn, locations.staying(turn), failed);
      others.removeIf(server -> holders.contains(server) || !server.takesReplicas());
      Set<String> racks = new TreeSet<>();
      makers.forEach(server -> racks.add(server.rack));
      makers.addAll(PlacementRules.choose(others, racks, missing, file.chunkSize(), random));
    }
    return makers;
  }

  /** A handle has one order on each chunkserver, so it serves as the order's number. */
  private void order(
      Turn turn, Copy copy, Server maker, Address from, ChunkEntry source, long length) {
    long handle = copy.chunk().handle();
    CopyReplica order =
        new CopyReplica(
            self,
            handle,
            handle,
            copy.chunk().raised(),
            length,
            from,
            source.settled(),
            0,
            source.handle(),
            maker.incarnation);
    long limit =
        settings.master().orderTimeout().toNanos()
            + LeaseRules.copyNanos(length, settings.master().copyBytesPerSecond());
    copy.open()
        .put(maker.node(), new Open(maker.address, order, turn.nanos(), turn.nanos() + limit));
    turn.send(maker.address, order);
  }

  /** Returns the writer's request, to be taken up again, when its file has got the copy. */
  Optional<AskLease> done(Turn turn, ReplicaDone done) {
    Copy copy = copies.get(done.handle());
    if (copy == null || done.id() != done.handle() || copy.open().remove(done.server()) == null) {
      return Optional.empty();
    }
    if (done.refusal() != null) {
      again(turn, copy, List.of(done.server()));
      return Optional.empty();
    }
    return copy.open().isEmpty() ? finish(turn, copy) : Optional.empty();
  }

  private Optional<AskLease> finish(Turn turn, Copy copy) {
    // One that has begun to retire meanwhile may have been told that it can leave.
    List<String> retiring =
        copy.holders().stream().filter(turn.state().holders()::isRetiring).toList();
    if (!retiring.isEmpty() || !isWanted(turn, copy) || !hasDraft(turn, copy)) {
      again(turn, copy, retiring);
      return Optional.empty();
    }
    long handle = copy.chunk().handle();
    turn.record(new GfsEvent.VersionSettled(handle, copy.chunk().raised(), copy.holders()));
    turn.record(new GfsEvent.LastChunkCopied(copy.ask().fileId(), handle));
    end(turn, copy);
    return Optional.of(copy.ask());
  }

  private static boolean isWanted(Turn turn, Copy copy) {
    FileEntry file = turn.state().names().file(copy.ask().fileId());
    return file != null
        && file.isOpen()
        && SnapshotRules.needsCopy(file)
        && file.chunks().get(file.chunks().size() - 1) == copy.source();
  }

  private static boolean hasDraft(Turn turn, Copy copy) {
    FileEntry draft = turn.state().names().file(copy.draftId());
    return draft != null && draft.isDraft();
  }

  private void again(Turn turn, Copy copy, List<String> alsoFailed) {
    end(turn, copy);
    if (isWanted(turn, copy)) {
      Set<String> failed = new TreeSet<>(copy.failed());
      failed.addAll(alsoFailed);
      begin(turn, copy.ask(), turn.state().names().file(copy.ask().fileId()), failed);
    }
  }

  private void end(Turn turn, Copy copy) {
    copies.remove(copy.chunk().handle());
    fileIds.remove(copy.ask().fileId());
    if (hasDraft(turn, copy)) {
      turn.record(new GfsEvent.DraftDropped(copy.draftId()));
      turn.record(new GfsEvent.Forgotten(List.of(copy.draftId())));
    }
  }

  /** Repeats orders that are not answered, and gives up those that are late. */
  void tick(Turn turn) {
    for (Copy copy : List.copyOf(copies.values())) {
      List<String> late =
          copy.open().values().stream()
              .filter(open -> isLate(turn, open))
              .map(open -> open.server.node())
              .toList();
      if (late.isEmpty()) {
        copy.open().values().forEach(open -> open.repeatAfter(settings.heartbeat(), turn));
      } else {
        again(turn, copy, late);
      }
    }
  }

  private boolean isLate(Turn turn, Open open) {
    return !servers.isHeard(open.server.node(), turn.nanos())
        || turn.nanos() - open.givenUpNanos > 0;
  }

  private static void refuse(Turn turn, AskLease ask, Refusal why, String text) {
    turn.send(ask.replyTo(), new Refused(ask.id(), why, text));
  }
}
