package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.RenewDraft;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.ReplicaReport;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the master does by itself: copies (§4.3), garbage (§4.4), stale replicas (§4.5). */
class MasterCareTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static long holders(MasterWorld world, long handle) {
    return world.servers.values().stream()
        .filter(server -> world.sim.node(server.node).isUp())
        .filter(server -> server.replicas.containsKey(handle))
        .count();
  }

  private static Lease published(MasterWorld world, String path) {
    FileStatus draft = world.draft();
    Lease lease = world.lease(draft.fileId(), 0, 0);
    world.servers.values().forEach(server -> server.grow(lease.handle(), 100));
    world.servers.values().forEach(server -> server.leases.clear());
    world.publish(draft.fileId(), path, 100);
    return lease;
  }

  @Test
  void aChunkGetsBackItsReplicasWhenAServerStaysAway() {
    try (MasterWorld world = new MasterWorld(1, 4)) {
      long handle = published(world, "/a").handle();
      String gone = world.holderOf(handle);
      world.sim.node(gone).crash();

      world.sim.runFor(Duration.ofSeconds(25));
      assertThat(holders(world, handle)).isEqualTo(2);
      world.sim.runUntil("three again", () -> holders(world, handle) == 3, MINUTE);

      // What the lost server still has is stale, and goes when it is back.
      world.sim.node(gone).restart();
      world.sim.runUntil(
          "the stale one is deleted", () -> !world.servers.get(gone).deleted.isEmpty(), MINUTE);
      assertThat(holders(world, handle)).isEqualTo(3);
    }
  }

  /** Seed 3701390: the second copy waited as if the first had failed, and balancing gave up. */
  @Test
  void aChunkThatLacksTwoReplicasGetsTheSecondWithoutAPause() {
    try (MasterWorld world = new MasterWorld(1, 5, "troupe.gfs.master.copies-at-once = 1")) {
      long handle = published(world, "/a").handle();
      world.servers.values().stream()
          .filter(server -> server.replicas.containsKey(handle))
          .limit(2)
          .forEach(server -> world.sim.node(server.node).crash());

      world.sim.runUntil("the first copy", () -> holders(world, handle) == 2, MINUTE);
      world.sim.runFor(Duration.ofSeconds(1));
      assertThat(holders(world, handle)).isEqualTo(3);
    }
  }

  @Test
  void aShortAbsenceCopiesNothing() {
    try (MasterWorld world = new MasterWorld(2, 4)) {
      long handle = published(world, "/a").handle();
      String gone = world.holderOf(handle);
      world.sim.node(gone).crash();
      world.sim.runFor(Duration.ofSeconds(20));
      world.sim.node(gone).restart();
      world.sim.runFor(MINUTE);
      assertThat(holders(world, handle)).isEqualTo(3);
      assertThat(copies(world)).isZero();
    }
  }

  private static long copies(MasterWorld world) {
    return world.servers.values().stream()
        .flatMap(server -> server.orders.values().stream())
        .filter(CopyReplica.class::isInstance)
        .count();
  }

  @Test
  void aDamagedReplicaIsRemovedWhenThereIsAGoodOneInItsPlace() {
    try (MasterWorld world = new MasterWorld(3, 4)) {
      long handle = published(world, "/a").handle();
      ScriptedChunkServer bad = world.servers.get(world.holderOf(handle));
      bad.damaged.add(handle);
      world.sim.runUntil(
          "it is deleted",
          () -> {
            assertThat(holders(world, handle)).isGreaterThanOrEqualTo(3);
            return !bad.deleted.isEmpty();
          },
          Duration.ofSeconds(10));
      assertThat(holders(world, handle)).isEqualTo(3);
    }
  }

  @Test
  void aDamagedReplicaIsCopiedAnewInItsPlaceWhereThereIsNoOtherServer() {
    try (MasterWorld world = new MasterWorld(4, 3)) {
      long handle = published(world, "/a").handle();
      ScriptedChunkServer bad = world.servers.get("s2");
      bad.damaged.add(handle);
      world.sim.runUntil("it is well", bad.damaged::isEmpty, Duration.ofSeconds(10));
      assertThat(bad.replicas).containsKey(handle);
      assertThat(bad.deleted).isEmpty();
    }
  }

  @Test
  void aChunkThatIsBeingWrittenGetsItsReplicaBackToo() {
    try (MasterWorld world = new MasterWorld(5, 4)) {
      long file = world.records("/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      world.sim.node(lease.primary().node()).crash();
      assertThat(world.lease(file, 0, lease.version()).replicas()).hasSize(2);
      world.sim.runUntil("three again", () -> holders(world, lease.handle()) == 3, MINUTE);
      assertThat(world.lease(file, 0, 0).replicas()).hasSize(3);
    }
  }

  @Test
  void chunksOfADeletedFileGoAfterAWhile() {
    try (MasterWorld world = new MasterWorld(6, 3)) {
      long handle = published(world, "/a").handle();
      world.ask(id -> new Delete(client(), id, "/a", false, true));
      world.sim.runFor(Duration.ofSeconds(50));
      assertThat(holders(world, handle)).isEqualTo(3);
      world.sim.runUntil("all are deleted", () -> holders(world, handle) == 0, MINUTE);
    }
  }

  @Test
  void aReplicaThatTheMasterNeverHeardOfStays() {
    try (MasterWorld world = new MasterWorld(7, 3)) {
      ScriptedChunkServer server = world.servers.get("s1");
      server.replicas.put(99L, new ReplicaReport(99, 3, 10));
      world.crashAndRestart("s1");
      world.sim.runFor(MINUTE);
      assertThat(server.replicas).containsKey(99L);
    }
  }

  @Test
  void aDraftOfWhichNobodySaysAnythingIsGivenUp() {
    try (MasterWorld world = new MasterWorld(8, 3, "troupe.gfs.master.draft-timeout = 30s")) {
      long kept = world.draft().fileId();
      long left = world.draft().fileId();
      long handle = world.lease(left, 0, 0).handle();
      for (int i = 0; i < 12; i++) {
        world.sim.runFor(Duration.ofSeconds(10));
        assertThat(world.ask(id -> new RenewDraft(client(), id, kept)))
            .isInstanceOf(GfsMessage.Done.class);
      }
      assertThat(world.publish(left, "/a", 0))
          .isInstanceOfSatisfying(
              Refused.class, refused -> assertThat(refused.why()).isEqualTo(Refusal.NOT_FOUND));
      assertThat(holders(world, handle)).isZero();
    }
  }
}
