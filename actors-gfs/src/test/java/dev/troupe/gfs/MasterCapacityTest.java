package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.client.ClientView;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.net.Address;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MasterCapacityTest {
  private static void leave(MasterWorld world, long freeBytes) {
    world.servers.values().forEach(server -> server.freeBytes = freeBytes);
    world.sim.runFor(Duration.ofSeconds(35));
  }

  private static boolean failsAtOnce(MasterWorld world, long file, long failedVersion) {
    Refused refused =
        (Refused) world.ask(id -> new AskLease(client(), id, file, 0, failedVersion, null));
    assertThat(refused.why()).isEqualTo(Refusal.NO_ROOM);
    return ClientView.isFinal(refused);
  }

  @Test
  void writersFailAtOnceUntilThereIsRoom() {
    try (MasterWorld world = new MasterWorld(1, 3)) {
      long log = world.records("/log").fileId();
      Lease lease = world.lease(log, 0, 0);
      leave(world, 0);
      long draft = world.draft().fileId();
      assertThat(failsAtOnce(world, draft, 0)).isTrue();
      assertThat(failsAtOnce(world, log, lease.version())).isTrue();

      world.servers.values().forEach(server -> server.freeBytes = 1L << 30);
      world.sim.runFor(Duration.ofSeconds(2));
      assertThat(world.lease(draft, 0, 0).replicas()).hasSize(3);
    }
  }

  @Test
  void aWriterWaitsForTheRoomOfADeletedFile() {
    try (MasterWorld world = new MasterWorld(2, 3, "troupe.gfs.master.garbage-delay = 60s")) {
      leave(world, world.published("/old", 3).chunkSize() - 1);
      world.ask(id -> new GfsMessage.Delete(client(), id, "/old", true, true));
      assertThat(failsAtOnce(world, world.draft().fileId(), 0)).isFalse();
    }
  }

  @Test
  void theVoterWithTheSmallestHeapLimitsTheNamesButNotTheirDeletion() {
    try (MasterWorld world = new MasterWorld(4, 3)) {
      world.published("/a", 3);
      world.published("/b", 3);
      world.mostFiles = 1;
      world.sim.runFor(Duration.ofSeconds(1));
      Refused refused = (Refused) world.ask(id -> new GfsMessage.MakeFolder(client(), id, "/c"));
      assertThat(refused.text()).contains("the voter with the smallest heap");
      assertThat(world.status.full()).isTrue();
      assertThat(world.ask(id -> new GfsMessage.Delete(client(), id, "/a", true, true)))
          .isInstanceOf(GfsMessage.Done.class);
    }
  }

  @Test
  void aWriterLeavesAFullHolderBehind() {
    try (MasterWorld world = new MasterWorld(3, 3)) {
      long log = world.records("/log").fileId();
      Lease lease = world.lease(log, 0, 0);
      world.servers.get("s2").freeBytes = 0;
      world.sim.runFor(Duration.ofSeconds(2));
      assertThat(world.lease(log, 0, lease.version()).replicas())
          .extracting(Address::node)
          .containsExactlyInAnyOrder("s1", "s3");
    }
  }
}
