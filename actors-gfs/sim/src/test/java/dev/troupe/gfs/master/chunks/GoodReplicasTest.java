package dev.troupe.gfs.master.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which replicas the master counts for a version, in cases that a simulation seldom reaches. */
class GoodReplicasTest {

  private static Address server(String node) {
    return SimulatedNetwork.address(node, GfsActors.CHUNK_SERVER);
  }

  @Test
  void aReplicaThatOnlyAHeartbeatHasNamedIsNoGoodOneOfANewChunk() {
    Address address = server("s1");
    Server server = new Server(address, 1, "", new ReplicaTable());
    ChunkEntry chunk = new ChunkEntry(7, 1, 0, 1, 0);

    server.heard(
        new Heartbeat(address, 1, 0, 1, 0, List.of(), List.of(), false, List.of(chunk.handle())),
        0,
        handle -> {});
    assertThat(server.hasGood(chunk)).isFalse();

    server.keep(new ReplicaReport(chunk.handle(), 1, 0));
    assertThat(server.hasGood(chunk)).isTrue();
  }

  @Test
  void membersAreCutToTheShortestThatIsNotTorn() {
    NewVersion next = new NewVersion(new ChunkEntry(7, 1, 0, 2, 1), List.of(), Set.of(), true);
    next.members.put("n1", new NewVersion.Member(server("n1"), 300, false));
    next.members.put("n2", new NewVersion.Member(server("n2"), 200, false));
    next.members.put("n3", new NewVersion.Member(server("n3"), 100, true));
    assertThat(next.length()).isEqualTo(200);
    assertThat(next.tooShort()).containsExactly("n3");
  }
}
