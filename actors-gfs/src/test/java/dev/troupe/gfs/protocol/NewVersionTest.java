package dev.troupe.gfs.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage.CutReplica;
import dev.troupe.gfs.GfsMessage.GrantLease;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.MasterWorld;
import dev.troupe.gfs.ScriptedChunkServer;
import dev.troupe.net.Address;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Chunks move to new versions, and nobody who is not counted on keeps the newest (§3.1, §4.5). */
class NewVersionTest {

  private static ScriptedChunkServer other(MasterWorld world, Lease lease) {
    return world.servers.values().stream()
        .filter(server -> !server.node.equals(lease.primary().node()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aReplicaThatDoesNotTakeTheVersionInTimeIsLeftBehind() {
    try (MasterWorld world = new MasterWorld(1, 3)) {
      FileStatus draft = world.draft();
      Lease lease = world.lease(draft.fileId(), 0, 0);
      ScriptedChunkServer late = other(world, lease);
      late.deaf = TakeVersion.class::isInstance;

      Lease next = world.lease(draft.fileId(), 0, lease.version());

      assertThat(next.replicas()).hasSize(2);
      assertThat(next.replicas()).extracting(Address::node).doesNotContain(late.node);
      // The version that it was asked to take was given up: it may still have taken it.
      assertThat(next.version()).isEqualTo(lease.version() + 2);
    }
  }

  @Test
  void allReplicasBeginWithTheBytesThatTheShortestHas() {
    try (MasterWorld world = new MasterWorld(2, 3)) {
      FileStatus draft = world.draft();
      Lease lease = world.lease(draft.fileId(), 0, 0);
      world.servers.get("s1").grow(lease.handle(), 300);
      world.servers.get("s2").grow(lease.handle(), 200);
      world.servers.get("s3").grow(lease.handle(), 250);

      Lease next = world.lease(draft.fileId(), 0, lease.version());

      assertThat(next.length()).isEqualTo(200);
      for (ScriptedChunkServer server : world.servers.values()) {
        assertThat(server.replicas.get(lease.handle()))
            .isEqualTo(new ReplicaReport(lease.handle(), next.version(), 200));
      }
      assertThat(world.servers.get("s2").orders.values()).noneMatch(CutReplica.class::isInstance);
    }
  }

  @Test
  void aPrimaryThatLosesAReplicaGetsAVersionWithoutIt() {
    try (MasterWorld world = new MasterWorld(3, 3)) {
      FileStatus draft = world.draft();
      Lease lease = world.lease(draft.fileId(), 0, 0);
      String lost = other(world, lease).node;
      world.tellMaster(new ReplicaLost(lease.primary(), lease.handle(), lease.version(), lost));

      Lease next = world.lease(draft.fileId(), 0, lease.version());
      assertThat(next.replicas()).extracting(Address::node).doesNotContain(lost).hasSize(2);
    }
  }

  @Test
  void aNewChunkGoesToOthersWhenOneCannotMakeIt() {
    try (MasterWorld world = new MasterWorld(4, 4)) {
      world.servers.get("s2").failing = order -> true;
      FileStatus draft = world.draft();
      for (int chunk = 0; chunk < 4; chunk++) {
        assertThat(world.lease(draft.fileId(), chunk, 0).replicas())
            .extracting(Address::node)
            .containsExactly("s1", "s3", "s4");
      }
    }
  }

  @Test
  void aPrimaryThatDiesIsReplaced() {
    try (MasterWorld world = new MasterWorld(5, 3)) {
      FileStatus draft = world.draft();
      Lease lease = world.lease(draft.fileId(), 0, 0);
      world.sim.node(lease.primary().node()).crash();

      Lease next = world.lease(draft.fileId(), 0, lease.version());
      assertThat(next.primary().node()).isNotEqualTo(lease.primary().node());
      assertThat(next.replicas()).hasSize(2);
    }
  }

  @Test
  void whoMayStillServeReadsOfAFileOfRecordsIsWaitedFor() {
    try (MasterWorld world = new MasterWorld(6, 3)) {
      long file = world.records("/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      String silent = other(world, lease).node;
      world.sim.runFor(Duration.ofSeconds(1));
      world.sim.node(silent).crash();
      Duration died = world.sim.now();

      Lease next = world.lease(file, 0, lease.version());

      assertThat(next.replicas()).hasSize(2);
      // It was heard of half a second before at the earliest, and may serve for 5 s from then on.
      assertThat(world.sim.now().minus(died)).isGreaterThan(Duration.ofMillis(4_400));
    }
  }

  @Test
  void aSecondClientIsSentToTheSamePrimary() {
    try (MasterWorld world = new MasterWorld(7, 3)) {
      long file = world.records("/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      assertThat(world.lease(file, 0, 0)).isEqualTo(lease);
      assertThat(world.lease(file, 0, lease.version() - 1)).isEqualTo(lease);
      long grants =
          world.servers.values().stream()
              .flatMap(server -> server.orders.values().stream())
              .filter(GrantLease.class::isInstance)
              .count();
      assertThat(grants).isEqualTo(1);
    }
  }
}
