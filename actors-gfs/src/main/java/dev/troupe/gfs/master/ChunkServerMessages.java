package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.Unknown;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.chunks.Balancer;
import dev.troupe.gfs.master.chunks.Copies;
import dev.troupe.gfs.master.chunks.ExpectedServers;
import dev.troupe.gfs.master.chunks.Garbage;
import dev.troupe.gfs.master.chunks.Leases;
import dev.troupe.gfs.master.chunks.Retirements;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.chunks.Versions;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import java.util.List;
import java.util.Set;

/** Takes what chunkservers tell the master: heartbeats (§2.6.2), and how its orders went. */
record ChunkServerMessages(
    GfsSettings settings,
    Address self,
    Servers servers,
    ExpectedServers expectedServers,
    Leases leases,
    LeaseRequests leaseRequests,
    Versions chunks,
    CommittedLengths lengths,
    CopyOnWrite copyOnWrite,
    Copies copies,
    Balancer balance,
    Retirements retirements) {

  void heartbeat(Turn turn, Heartbeat beat) {
    Server server = servers.heard(beat, turn.nanos());
    if (server == null) {
      turn.send(beat.server(), new Unknown(self, beat.incarnation()));
      return;
    }
    expectedServers.heartbeat(server.node());
    turn.send(
        server.address,
        new HeartbeatSeen(
            self,
            server.incarnation,
            beat.sentNanos(),
            leases.extend(turn, beat, server, chunks),
            server.garbage(),
            settings.serverLease().toMillis()));
  }

  void replicaDone(Turn turn, ReplicaDone done) {
    Server server = servers.get(done.server());
    if (server == null || lengths.done(turn, done)) {
      return;
    }
    if (done.refusal() == null) {
      server.keep(new ReplicaReport(done.handle(), done.version(), done.length(), done.torn()));
    } else if (done.refusal() == Refusal.NOT_FOUND) {
      server.forget(done.handle());
    } else if (done.id() == Garbage.QUESTION) {
      return; // Another look at the chunk would only ask again.
    }
    chunks.done(turn, done);
    copyOnWrite.done(turn, done).ifPresent(ask -> leaseRequests.askLease(turn, ask));
    if (chunks.moving(done.handle()) == null) {
      // Small chunks take far less than a tick.
      servers.changed(done.handle());
      copies.check(turn, done.handle());
      copies.goOn(turn);
      retirements.goOn(turn);
      balance.goOn(turn, done.handle());
    }
  }

  void replicaLost(Turn turn, ReplicaLost lost) {
    ChunkEntry chunk = turn.state().chunk(lost.handle());
    if (chunk != null
        && chunk.settled() == lost.version()
        && chunks.moving(lost.handle()) == null) {
      chunks.begin(turn, chunk, Set.of(lost.server()), List.of(), true);
    }
  }
}
