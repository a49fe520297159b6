package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.GrantLease;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.protocol.Lease;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Nobody appends to a file of records any more when it has lost its path. */
class MasterRevocationsTest {

  private static GfsMessage.Answer delete(MasterWorld world) {
    return world.ask(id -> new Delete(client(), id, "/log", false));
  }

  /** A replica that has a higher version refuses whatever is written with the lease. */
  private static void assertEnded(MasterWorld world, Lease lease) {
    assertThat(world.servers.values())
        .anySatisfy(
            server ->
                assertThat(server.replicas.get(lease.handle()).version())
                    .isGreaterThan(lease.version()));
    assertThat(world.servers.values())
        .allSatisfy(server -> assertThat(server.leases).doesNotContain(lease.handle()));
  }

  private static void assertGone(MasterWorld world, long file) {
    Refused refused = (Refused) world.ask(id -> new AskLease(client(), id, file, 0, 0, "/log"));
    assertThat(refused.why()).isEqualTo(Refusal.NOT_FOUND);
  }

  @Test
  void aLeaseEndsBeforeTheFileIsDeleted() {
    try (MasterWorld world = new MasterWorld(1, 3)) {
      long file = world.records("/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      assertThat(delete(world)).isInstanceOf(Done.class);
      assertEnded(world, lease);
      assertGone(world, file);
    }
  }

  @Test
  void aLeaseEndsBeforeTheFileIsRenamedAndIsGrantedUnderTheNewPath() {
    try (MasterWorld world = new MasterWorld(2, 3)) {
      long file = world.records("/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      assertThat(world.ask(id -> new Rename(client(), id, "/log", "/log.1", false)))
          .isInstanceOf(Done.class);
      assertEnded(world, lease);
      assertGone(world, file);
      assertThat(world.ask(id -> new AskLease(client(), id, file, 0, 0, "/log.1")))
          .isInstanceOf(Leased.class);
    }
  }

  @Test
  void aLeaseEndsBeforeAnotherFileIsPutInItsPlace() {
    try (MasterWorld world = new MasterWorld(3, 3)) {
      long file = world.records("/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      long draft = world.draft().fileId();
      assertThat(world.ask(id -> new Publish(client(), id, draft, "/log", 0, true)))
          .isInstanceOf(Status.class);
      assertEnded(world, lease);
      assertGone(world, file);
    }
  }

  @Test
  void theLeaseOfAFormerMasterEndsToo() {
    try (MasterWorld world = new MasterWorld(4, 3)) {
      Lease lease = world.lease(world.records("/log").fileId(), 0, 0);
      world.crashAndRestart("master");
      assertThat(delete(world)).isInstanceOf(Done.class);
      assertEnded(world, lease);
    }
  }

  @Test
  void whereThePrimaryIsGoneTheOthersEndItsLease() {
    try (MasterWorld world = new MasterWorld(5, 3)) {
      Lease lease = world.lease(world.records("/log").fileId(), 0, 0);
      world.sim.node(lease.primary().node()).crash();
      world.servers.get(lease.primary().node()).leases.clear();
      Duration before = world.sim.now();
      assertThat(delete(world)).isInstanceOf(Done.class);
      assertThat(world.sim.now().minus(before)).isLessThan(Duration.ofSeconds(15));
      assertEnded(world, lease);
    }
  }

  @Test
  void whoWaitsForALeaseOfAFileThatIsDeletedHearsSo() {
    try (MasterWorld world = new MasterWorld(6, 3)) {
      long file = world.records("/log").fileId();
      world.servers.values().forEach(server -> server.deaf = GrantLease.class::isInstance);
      long asked = world.tell(id -> new AskLease(client(), id, file, 0, 0, "/log"));
      world.sim.runFor(Duration.ofSeconds(1));
      assertThat(delete(world)).isInstanceOf(Done.class);
      world.servers.values().forEach(server -> server.deaf = order -> false);
      world.sim.runFor(Duration.ofSeconds(12));
      assertThat(world.answers)
          .filteredOn(answer -> answer.id() == asked)
          .singleElement()
          .isInstanceOfSatisfying(
              Refused.class, refused -> assertThat(refused.why()).isEqualTo(Refusal.NOT_FOUND));
    }
  }
}
