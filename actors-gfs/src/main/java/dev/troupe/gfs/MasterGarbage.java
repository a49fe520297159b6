package dev.troupe.gfs;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Collects what nobody needs (§4.4): files that were deleted some time ago, drafts that were given
 * up, and replicas that belong to no chunk, are stale (§4.5) or damaged (§5.2).
 */
final class MasterGarbage {

  /** Of each table in a tick: a million entries take a few minutes, and clients wait for none. */
  private static final int SWEEP = 1_000;

  private final GfsSettings settings;
  private final MasterServers servers;
  private final MasterChunks chunks;
  private final Sweep files = new Sweep(SWEEP);
  private long swept = Long.MIN_VALUE;

  /** When somebody last worked on a draft, as far as this life of the master knows. */
  private final TreeMap<Long, Long> drafts = new TreeMap<>();

  MasterGarbage(GfsSettings settings, MasterServers servers, MasterChunks chunks) {
    this.settings = settings;
    this.servers = servers;
    this.chunks = chunks;
  }

  /** Somebody works on this draft. */
  void draftUsed(long fileId, long nanos) {
    drafts.put(fileId, nanos);
  }

  void tick(MasterTurn turn) {
    collectFiles(turn);
    List<Long> handles = servers.handlesAfter(swept, ChunkSweep.PART);
    swept = handles.size() < ChunkSweep.PART ? Long.MIN_VALUE : handles.get(handles.size() - 1);
    handles.forEach(handle -> look(turn.state(), handle));
  }

  private void collectFiles(MasterTurn turn) {
    List<Long> old = new ArrayList<>();
    for (MasterFile file : files.next(turn.state().names().files())) {
      if (file.isDeleted()) {
        drafts.remove(file.id());
        if (GarbageRules.isForgotten(file, settings, turn.millis())) {
          old.add(file.id());
        }
      } else if (!file.isDraft()) {
        drafts.remove(file.id());
      } else if (GarbageRules.isGivenUp(
          drafts.computeIfAbsent(file.id(), unheard -> turn.nanos()), settings, turn.nanos())) {
        turn.record(new GfsEvent.DraftDropped(file.id()));
      }
    }
    if (!old.isEmpty()) {
      turn.record(new GfsEvent.Forgotten(old));
    }
  }

  /** Has those replicas of a chunk deleted that nobody needs. */
  void look(MasterState state, long handle) {
    MasterChunk chunk = state.chunk(handle);
    List<MasterServer> holders = servers.holders(handle);
    if (chunk == null) {
      if (state.hasGiven(handle)) {
        holders.forEach(server -> server.discard(handle));
      }
      return;
    }
    int good = servers.withGood(chunk).size();
    if (good == holders.size() || chunks.moving(handle) != null) {
      return;
    }
    int replication = state.names().file(chunk.fileId()).replication();
    for (MasterServer server : holders) {
      if (GarbageRules.isSuperfluous(server.hasGood(chunk), good, replication)) {
        server.discard(handle);
      }
    }
  }
}
