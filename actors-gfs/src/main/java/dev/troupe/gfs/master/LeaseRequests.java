package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.RenewDraft;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.chunks.LeaseRules;
import dev.troupe.gfs.master.chunks.Leases;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.NewVersion;
import dev.troupe.gfs.master.chunks.Versions;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.packs.Packs;
import dev.troupe.gfs.master.quotas.Quotas;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The master's part of a write (§3.1, steps 1 and 2 of Figure 2): adds a chunk if need be, and
 * answers with its lease. A writer's requests also keep its draft alive.
 */
record LeaseRequests(
    Locations locations,
    Leases leases,
    Versions chunks,
    CopyOnWrite copyOnWrite,
    Writers writers,
    Deletions deletions,
    Packs packs,
    HeapCapacity room,
    Capacity capacity,
    Quotas quotas) {

  void askLease(Turn turn, AskLease ask) {
    Optional<Refused> refused =
        LeaseRules.refusal(turn.state().names(), ask, leases.isClosed(ask.fileId()));
    if (refused.isPresent()) {
      turn.send(ask.replyTo(), refused.get());
      return;
    }
    FileEntry file = turn.state().names().file(ask.fileId());
    if (file.isDraft()) {
      draftUsed(turn, file);
    }
    Optional<Refused> noSpace = capacity.refusal(turn, ask, file);
    if (noSpace.isPresent()) {
      turn.send(ask.replyTo(), noSpace.get());
      return;
    }
    if (SnapshotRules.needsCopy(file) && ask.chunk() == file.chunks().size() - 1) {
      copyOnWrite.ask(turn, ask, file);
      return;
    }
    if (ask.chunk() == file.chunks().size()) {
      Optional<Refused> full = room.refusalOfChunk(turn.state(), ask.id());
      if (full.isPresent()) {
        turn.send(ask.replyTo(), Capacity.ofNames(turn.state(), full.get()));
        return;
      }
      Optional<Refused> overQuota = quotas.refusalOfChunk(turn, ask, file);
      if (overQuota.isPresent()) {
        turn.send(ask.replyTo(), overQuota.get());
        return;
      }
      turn.record(new GfsEvent.ChunkAdded(file.id(), turn.state().nextHandle()));
      file = turn.state().names().file(file.id());
    }
    ChunkEntry chunk = turn.state().chunk(file.chunks().get(ask.chunk()));
    NewVersion moving = chunks.moving(chunk.handle());
    if (leases.ask(turn, ask, chunk)) {
      if (moving == null) {
        beginForLease(turn, chunk, file, capacity.fullHolders(ask, chunk, file));
      } else {
        moving.forLease = true;
      }
    }
  }

  /** Begins the versions for which clients still wait. */
  void tick(Turn turn) {
    leases.tick(turn);
    for (Long handle : leases.wanted()) {
      ChunkEntry chunk = turn.state().chunk(handle);
      if (chunk != null && chunks.moving(handle) == null && !leases.isClosed(chunk.fileId())) {
        beginForLease(turn, chunk, turn.state().names().file(chunk.fileId()), Set.of());
      }
    }
  }

  private void beginForLease(Turn turn, ChunkEntry chunk, FileEntry file, Set<String> without) {
    if (locations.mayBegin(turn, chunk, file)) {
      chunks.begin(turn, chunk, without, List.of(), true);
    }
  }

  void renewDraft(Turn turn, RenewDraft ask) {
    FileEntry draft = turn.state().names().file(ask.fileId());
    if (draft != null && draft.isDraft()) {
      draftUsed(turn, draft);
    } else if (!packs.renew(turn, ask.fileId())) {
      turn.send(ask.replyTo(), new Refused(ask.id(), Refusal.NOT_FOUND, "the file was given up"));
      return;
    }
    turn.send(ask.replyTo(), new Done(ask.id()));
  }

  private void draftUsed(Turn turn, FileEntry draft) {
    deletions.draftUsed(draft.id(), turn.nanos());
    writers.heard(draft, turn.nanos());
    quotas.heard(draft.id(), turn.nanos());
  }
}
