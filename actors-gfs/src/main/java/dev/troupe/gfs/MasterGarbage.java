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
  private final TreeMap<String, Sweep> replicas = new TreeMap<>();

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
    replicas.keySet().removeIf(node -> servers.get(node) == null);
    for (MasterServer server : servers.all()) {
      Sweep sweep = replicas.computeIfAbsent(server.node(), node -> new Sweep(SWEEP));
      for (ReplicaReport replica : sweep.next(server.replicas)) {
        if (isGarbage(turn.state(), server, replica.handle())) {
          server.discard(replica.handle());
        }
      }
    }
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

  private boolean isGarbage(MasterState state, MasterServer server, long handle) {
    MasterChunk chunk = state.chunk(handle);
    if (chunk == null) {
      return state.hasGiven(handle);
    }
    return chunks.moving(handle) == null
        && GarbageRules.isSuperfluous(
            server.hasGood(chunk),
            servers.withGood(chunk).size(),
            state.names().file(chunk.fileId()).replication());
  }
}
