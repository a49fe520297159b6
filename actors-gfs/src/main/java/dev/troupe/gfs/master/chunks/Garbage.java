package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage.MeasureReplica;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkTable;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.net.Address;
import java.util.List;

/** Collects replicas that belong to no chunk (§4.4), are stale (§4.5) or damaged (§5.2). */
public final class Garbage {

  /** The number of the questions for which nothing waits. Other orders count from above it. */
  public static final long QUESTION = 0;

  private final Servers servers;
  private final Versions chunks;
  private final Address self;
  private final boolean deletesUnknown;
  private long swept = Long.MIN_VALUE;

  public Garbage(GfsSettings settings, Servers servers, Versions chunks, Address self) {
    this.deletesUnknown = settings.names().deleteUnknownReplicas();
    this.self = self;
    this.servers = servers;
    this.chunks = chunks;
  }

  public void tick(Turn turn) {
    int part = ChunkSweep.slowPart(turn.state());
    List<Long> handles = servers.handlesAfter(swept, part);
    swept = handles.size() < part ? Long.MIN_VALUE : handles.get(handles.size() - 1);
    handles.forEach(handle -> check(turn, handle));
  }

  /** Has those replicas of a chunk deleted that nobody needs. */
  public void check(Turn turn, long handle) {
    Metadata state = turn.state();
    ChunkEntry chunk = ChunkTable.versions(state.names().tables(), handle);
    List<Server> holders = servers.holders(handle);
    if (chunk == null) {
      if (deletesUnknown || state.hasGiven(handle)) {
        holders.forEach(server -> server.discard(handle));
      }
      return;
    }
    int good = servers.withGood(chunk).size();
    if (good == holders.size() || chunks.moving(handle) != null) {
      return;
    }
    if (good == 0 && !chunk.isNew()) {
      holders.forEach(server -> askVersion(turn, server, chunk));
    }
    int replication = state.names().file(state.chunk(handle).fileId()).replication();
    // A chunk that was never leased has no bytes to lose, and nobody makes up for its replicas.
    int needed = chunk.isNew() ? 0 : replication;
    for (Server server : holders) {
      if (GarbageRules.isSuperfluous(server.hasGood(chunk), good, needed)) {
        server.discard(handle);
      }
    }
  }

  /**
   * A registration that has crossed the answer to an order tells of too low a version. The order to
   * delete the replica would correct that, but none is given while the chunk has no good one.
   */
  private void askVersion(Turn turn, Server server, ChunkEntry chunk) {
    if (server.isDamaged(chunk.handle()) || !turn.state().holders().mayHave(server.node(), chunk)) {
      return;
    }
    turn.send(server.address, new MeasureReplica(self, QUESTION, chunk.handle(), chunk.settled()));
    if (chunk.raised() > chunk.settled()) {
      turn.send(server.address, new MeasureReplica(self, QUESTION, chunk.handle(), chunk.raised()));
    }
  }
}
