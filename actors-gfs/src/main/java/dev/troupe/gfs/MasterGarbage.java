package dev.troupe.gfs;

import java.util.List;

/** Collects replicas that belong to no chunk (§4.4), are stale (§4.5) or damaged (§5.2). */
final class MasterGarbage {

  private final MasterServers servers;
  private final MasterChunks chunks;
  private long swept = Long.MIN_VALUE;

  MasterGarbage(MasterServers servers, MasterChunks chunks) {
    this.servers = servers;
    this.chunks = chunks;
  }

  void tick(MasterTurn turn) {
    List<Long> handles = servers.handlesAfter(swept, ChunkSweep.PART);
    swept = handles.size() < ChunkSweep.PART ? Long.MIN_VALUE : handles.get(handles.size() - 1);
    handles.forEach(handle -> look(turn.state(), handle));
  }

  /** Has those replicas of a chunk deleted that nobody needs. */
  void look(MasterState state, long handle) {
    MasterChunk chunk = ChunkTable.versions(state.names().tables(), handle);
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
    int replication = state.names().file(state.chunk(handle).fileId()).replication();
    // A chunk that was never leased has no bytes to lose, and nobody makes up for its replicas.
    int needed = chunk.isNew() ? 0 : replication;
    for (MasterServer server : holders) {
      if (GarbageRules.isSuperfluous(server.hasGood(chunk), good, needed)) {
        server.discard(handle);
      }
    }
  }
}
