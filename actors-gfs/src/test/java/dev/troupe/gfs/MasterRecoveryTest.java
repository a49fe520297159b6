package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.OpenDraft;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.common.PackedListing;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.WholeCheckpoints;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.ReplicaReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the master still knows after it was killed (§2.6.3, §5.1.3). */
class MasterRecoveryTest {

  @Test
  void theNamespaceIsReadFromOperationLogAndCheckpoints() {
    try (MasterWorld world = new MasterWorld(1, 3, "troupe.gfs.master.snapshot-events = 5")) {
      FileStatus draft = world.draft();
      world.lease(draft.fileId(), 0, 0);
      world.publish(draft.fileId(), "/a/file", 5);
      for (int i = 0; i < 12; i++) {
        String path = "/folder " + i;
        world.ask(id -> new MakeFolder(client(), id, path));
      }
      world.ask(id -> new Rename(client(), id, "/a", "/b", false));
      List<FileStatus> before = list(world, "/b");
      assertThat(before).extracting(FileStatus::path).containsExactly("/b/file");

      world.crashAndRestart("master");

      assertThat(list(world, "/b")).isEqualTo(before);
      assertThat(list(world, "/")).hasSize(13);
    }
  }

  private static List<FileStatus> list(MasterWorld world, String path) {
    return PackedListing.of(world.ask(id -> new ListFolder(client(), id, path, "", 100, true)))
        .files();
  }

  @Test
  void aRequestThatComesAgainIsAnsweredAndNotDoneAgain() {
    try (MasterWorld world = new MasterWorld(2, 1)) {
      world.ask(id -> new MakeFolder(client(), id, "/a"));
      MasterRequest delete = new Delete(client(), 77, "/a", false);
      MasterRequest draft = new OpenDraft(client(), 78, 0, 0);
      assertThat(world.askAgain(delete)).isEqualTo(new Done(77));
      GfsMessage.Answer opened = world.askAgain(draft);
      world.ask(id -> new MakeFolder(client(), id, "/a"));

      assertThat(world.askAgain(delete)).isEqualTo(new Done(77));
      assertThat(world.askAgain(draft)).isEqualTo(opened);
      world.crashAndRestart("master");
      assertThat(world.askAgain(delete)).isEqualTo(new Done(77));
      assertThat(world.askAgain(draft)).isEqualTo(opened);

      assertThat(list(world, "/")).extracting(FileStatus::path).containsExactly("/a");
    }
  }

  @Test
  void whatWasRefusedStaysRefusedThoughItCouldBeDoneNow() {
    try (MasterWorld world = new MasterWorld(3, 1)) {
      MasterRequest delete = new Delete(client(), 77, "/a", false);
      Refused refused = (Refused) world.askAgain(delete);
      assertThat(refused.why()).isEqualTo(Refusal.NOT_FOUND);
      world.ask(id -> new MakeFolder(client(), id, "/a"));
      assertThat(world.askAgain(delete)).isEqualTo(refused);
      assertThat(list(world, "/")).hasSize(1);
    }
  }

  @Test
  void aWriterKeepsItsLeaseWhileTheMasterBeginsAnew() {
    try (MasterWorld world = new MasterWorld(4, 3)) {
      FileStatus draft = world.draft();
      Lease lease = world.lease(draft.fileId(), 0, 0);
      ScriptedChunkServer primary = world.servers.get(lease.primary().node());

      world.crashAndRestart("master");
      primary.extended.clear();
      world.sim.runUntil(
          "the lease is extended",
          () -> primary.extended.contains(lease.handle()),
          Duration.ofSeconds(10));

      Lease next = world.lease(draft.fileId(), 0, 0);
      assertThat(next.version()).isGreaterThan(lease.version());
      assertThat(next.replicas()).hasSize(3);
    }
  }

  @Test
  void aMasterThatHasJustBegunWaitsForChunkserversBeforeItGoesOnWithoutThem() {
    try (MasterWorld world = new MasterWorld(5, 3)) {
      FileStatus draft = world.draft();
      world.lease(draft.fileId(), 0, 0);
      world.sim.node("s3").crash();
      world.sim.node("master").crash();
      world.sim.node("master").restart();
      world.sim.schedule(Duration.ofSeconds(4), () -> world.sim.node("s3").restart());

      assertThat(world.lease(draft.fileId(), 0, 0).replicas()).hasSize(3);
    }
  }

  @Test
  @Tag("slow")
  void aMasterWithAnEmptyOperationLogNeitherTakesNorDeletesReplicasOfAnother() {
    Map<Long, ReplicaReport> old;
    try (MasterWorld world = new MasterWorld(6, 1)) {
      world.lease(world.records("/log").fileId(), 0, 0);
      world.lease(world.records("/another").fileId(), 0, 0);
      ScriptedChunkServer server = world.servers.get("s1");
      List.copyOf(server.replicas.keySet()).forEach(handle -> server.grow(handle, 1_000));
      old = Map.copyOf(server.replicas);
      assertThat(old).hasSize(2);
    }
    try (MasterWorld world = new MasterWorld(7, 1)) {
      ScriptedChunkServer server = world.servers.get("s1");
      server.replicas.putAll(old);
      world.crashAndRestart("s1");
      world.sim.runUntil("it is registered", () -> server.registered, MasterWorld.LIMIT);

      Lease first = world.lease(world.records("/new").fileId(), 0, 0);
      world.lease(world.records("/newer").fileId(), 0, 0);
      world.lease(world.records("/newest").fileId(), 0, 0);
      world.sim.runFor(Duration.ofSeconds(5));

      assertThat(first.length()).isZero();
      assertThat(server.deleted).isEmpty();
      assertThat(server.replicas).containsAllEntriesOf(old).hasSize(5);
    }
  }

  @Test
  void anOperationLogThatCountsFromOneGoesOnSo() {
    Metadata state =
        Metadata.begin(new Random(1))
            .after(new GfsEvent.DraftOpened(1, 1_024, 1), 5)
            .after(new GfsEvent.ChunkAdded(1, 1), 5)
            .after(new GfsEvent.ChunkAdded(1, 2), 5);
    Metadata read = WholeCheckpoints.of(state).state();
    assertThat(read.nextFileId()).isEqualTo(2);
    assertThat(read.nextHandle()).isEqualTo(3);
    assertThat(read.hasGiven(2)).isTrue();
    assertThat(read.hasGiven(3)).isFalse();
  }
}
