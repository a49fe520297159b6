package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.DeletedListing;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.ListDeleted;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Undelete;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.chunks.GarbageRules;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deletion by a hidden name (§4.4), on the real master. */
@Tag("slow")
class MasterDeletionsTest {
  private static final String KEPT =
      "troupe.gfs.master { keep-deleted = 100s, garbage-delay = 20s }\n";

  private static void delete(MasterWorld world, String path) {
    assertThat(world.ask(id -> new Delete(client(), id, path, true))).isInstanceOf(Done.class);
  }

  private static Refusal undelete(MasterWorld world, String path) {
    return why(world.ask(id -> new Undelete(client(), id, path, 0, path)));
  }

  private static Refusal why(Answer answer) {
    return answer instanceof Refused refused ? refused.why() : null;
  }

  private static List<String> deleted(MasterWorld world, String path) {
    Answer answer = world.ask(id -> new ListDeleted(client(), id, path, "", 0));
    return ((DeletedListing) answer).files().stream().map(one -> one.file().path()).toList();
  }

  private static long replicas(MasterWorld world, long handle) {
    return world.servers.values().stream().filter(one -> one.replicas.containsKey(handle)).count();
  }

  @Test
  void aHiddenFileKeepsItsReplicasUntilItsTimeIsOver() {
    try (MasterWorld world = new MasterWorld(1, 4, KEPT)) {
      FileStatus file = world.published("/a/f", 3);
      long handle = world.place(file).handle();
      delete(world, "/a");
      String lost = world.holderOf(handle);
      world.sim.node(lost).crash();
      world.servers.remove(lost);
      world.crashAndRestart("master");
      world.sim.runFor(Duration.ofSeconds(90));
      assertThat(replicas(world, handle)).isEqualTo(3);
      assertThat(deleted(world, "/")).containsExactly("/a");

      world.sim.runUntil(
          "all are deleted", () -> replicas(world, handle) == 0, Duration.ofSeconds(20));
      assertThat(undelete(world, "/a")).isEqualTo(Refusal.NOT_FOUND);
    }
  }

  @Test
  void aClockThatWasAheadLeavesNoGarbageAndHoldsUpNoLaterDeletion() {
    try (MasterWorld world = new MasterWorld(1, 3, KEPT)) {
      long replaced = world.place(world.published("/replaced", 3)).handle();
      world.published("/ahead", 3);
      world.published("/later", 3);
      world.sim.node("master").clock().jumpWall(Duration.ofDays(365));
      world.ask(id -> new GfsMessage.Rename(client(), id, "/ahead", "/replaced", true));
      delete(world, "/replaced");
      world.sim.node("master").clock().jumpWall(Duration.ofDays(-365));
      delete(world, "/later");
      world.sim.runFor(Duration.ofSeconds(110));

      assertThat(deleted(world, "/")).containsExactly("/replaced");
      assertThat(replicas(world, replaced)).isZero();
    }
  }

  @Test
  void theLastDeletionComesBackAndTakesNobodysPath() {
    try (MasterWorld world = new MasterWorld(2, 3, KEPT)) {
      FileStatus first = world.published("/a/f", 3);
      delete(world, "/a/f");
      FileStatus second = world.published("/a/f", 3);
      assertThat(undelete(world, "/a/f")).isEqualTo(Refusal.ALREADY_EXISTS);
      delete(world, "/a");

      assertThat(undelete(world, "/a/f")).isNull();
      assertThat(world.ask(id -> new Undelete(client(), id, "/a/f", 0, "/b/old")))
          .isInstanceOf(Done.class);
      world.sim.runFor(Duration.ofSeconds(130));

      assertThat(stat(world, "/a/f")).isEqualTo(second);
      assertThat(stat(world, "/b/old").fileId()).isEqualTo(first.fileId());
      assertThat(world.place(second).replicas()).hasSize(3);
    }
  }

  private static FileStatus stat(MasterWorld world, String path) {
    return ((GfsMessage.Status) world.ask(id -> new GfsMessage.Stat(client(), id, path))).file();
  }

  @Test
  void aPurgeFreesTheRoomAtOnceAndSparesNeighbours() {
    try (MasterWorld world = new MasterWorld(3, 3, KEPT)) {
      long handle = world.place(world.published("/a/in/f", 3)).handle();
      world.published("/a-b", 3);
      delete(world, "/a/in");
      delete(world, "/a-b");

      assertThat(world.ask(id -> new GfsMessage.Purge(client(), id, "/a")))
          .isInstanceOf(GfsMessage.Purged.class);

      world.sim.runUntil(
          "all are deleted", () -> replicas(world, handle) == 0, Duration.ofSeconds(3));
      assertThat(deleted(world, "/")).containsExactly("/a-b");
    }
  }

  @Test
  void nobodyAppendsToAHiddenFileUntilItIsBack() {
    try (MasterWorld world = new MasterWorld(4, 3, KEPT)) {
      long file = world.records("/a/b/log").fileId();
      Lease lease = world.lease(file, 0, 0);
      delete(world, "/a");
      assertThat(world.servers.values())
          .allSatisfy(one -> assertThat(one.leases).doesNotContain(lease.handle()));
      assertThat(why(world.ask(id -> new AskLease(client(), id, file, 0, 0, "/a/b/log"))))
          .isEqualTo(Refusal.NOT_FOUND);

      assertThat(undelete(world, "/a")).isNull();
      assertThat(world.lease(file, 0, 0).version()).isGreaterThan(lease.version());
    }
  }

  @Test
  void theOldestGoEarlyWhenTheMasterIsFull() {
    try (MasterWorld world = new MasterWorld(5, 1, KEPT + "troupe.gfs.master.files = 10")) {
      for (int i = 0; i < 10; i++) {
        String path = "/" + i;
        world.ask(id -> new MakeFolder(client(), id, path));
        delete(world, path);
      }
      assertThat(why(world.ask(id -> new MakeFolder(client(), id, "/new"))))
          .isEqualTo(Refusal.NO_ROOM);
      world.sim.runFor(Duration.ofSeconds(40));

      assertThat(deleted(world, "/")).doesNotContain("/0").contains("/5", "/9");
      assertThat(why(world.ask(id -> new MakeFolder(client(), id, "/new")))).isNull();
    }
  }

  @Test
  void aBackupsSnapshotPurgesNothingAndLeavesRoomForWriters() {
    String settings = "troupe.gfs.master { keep-deleted = 1h, garbage-delay = 20s, files = 100 }";
    try (MasterWorld world = new MasterWorld(5, 3, settings)) {
      for (int i = 0; i < 46; i++) {
        world.published("/" + i, 3);
      }
      delete(world, "/0");
      String copy = "/.troupe-backup-1";
      assertThat(why(world.ask(id -> new GfsMessage.Snapshot(client(), id, "/", copy)))).isNull();
      world.sim.runFor(Duration.ofSeconds(60));
      assertThat(why(world.ask(id -> new Delete(client(), id, copy, true, true)))).isNull();
      world.sim.runFor(Duration.ofSeconds(60));
      assertThat(deleted(world, "/")).containsExactly("/0");

      world.ask(id -> new MakeFolder(client(), id, "/a/b/c"));
      assertThat(why(world.ask(id -> new GfsMessage.Snapshot(client(), id, "/", copy))))
          .isEqualTo(Refusal.FAILED);
    }
  }

  @Test
  void aWriterIsToldAtOnceOfTheSnapshotThatAKilledBackupHasLeft() {
    try (MasterWorld world = new MasterWorld(5, 1, KEPT + "troupe.gfs.master.files = 10")) {
      world.ask(id -> new MakeFolder(client(), id, "/a/b/c/d"));
      delete(world, "/a/b/c/d");
      world.ask(id -> new GfsMessage.Snapshot(client(), id, "/", "/.troupe-backup-1"));
      world.ask(id -> new MakeFolder(client(), id, "/e/f"));
      Refused refused = (Refused) world.ask(id -> new MakeFolder(client(), id, "/new"));
      assertThat(refused.text()).startsWith(RefusalTexts.FULL).contains("/.troupe-backup-");
    }
  }

  /** A file that was deleted long enough ago to go early, on disks that tell their use. */
  private static long hide(MasterWorld world, String path) {
    long handle = world.place(world.published(path, 3)).handle();
    delete(world, path);
    world.servers.values().forEach(server -> server.tellsUse = true);
    world.sim.runFor(Duration.ofSeconds(35));
    return handle;
  }

  @Test
  void fullDisksGetRoomSoonThoughTheOldestDeletionsTakeNone() {
    try (MasterWorld world = new MasterWorld(8, 3, KEPT)) {
      for (int i = 0; i < 20; i++) {
        world.ask(id -> new MakeFolder(client(), id, "/empty"));
        delete(world, "/empty");
      }
      long handle = hide(world, "/large");
      world.servers.values().forEach(server -> server.freeBytes = 0);

      world.sim.runUntil(
          "all are deleted", () -> replicas(world, handle) == 0, Duration.ofSeconds(5));
    }
  }

  @Test
  void aChunkServerThatHasNotMeasuredItsDiskYetCostsNoDeletedFile() {
    try (MasterWorld world = new MasterWorld(9, 3, KEPT)) {
      hide(world, "/f");
      world.servers.get("s1").freeBytes = 0;
      world.sim.runFor(Duration.ofSeconds(1));
      world.servers.get("s1").freeBytes = 10L << 30;
      world.sim.runFor(Duration.ofSeconds(5));

      assertThat(undelete(world, "/f")).isNull();
    }
  }

  @Test
  void aNewMasterKeepsDeletedFilesWhileChunkServersWithRoomMayStillCome() {
    try (MasterWorld world = new MasterWorld(10, 4, KEPT)) {
      String full = world.holderOf(hide(world, "/f"));
      world.servers.get(full).freeBytes = 0;
      world.servers.keySet().forEach(node -> world.sim.node(node).crash());
      world.crashAndRestart("master");
      world.sim.node(full).restart();
      world.sim.runFor(Duration.ofSeconds(10));

      assertThat(undelete(world, "/f")).isNull();
    }
  }

  @Test
  void disksLackRoomWhenTooFewHaveSomeForANewChunk() {
    GfsSettings settings = GfsSettings.of(ConfigFactory.load());
    Servers servers = new Servers(settings);
    for (int i = 0; i < 4; i++) {
      servers.admit(servers.create(new Address("s" + i, "", 0, ""), 1, ""), 0);
    }
    assertThat(GarbageRules.lackSpace(servers.all(), settings))
        .as("before any heartbeat")
        .isFalse();
    servers.get("s0").usedBytes = 1L << 40;
    assertThat(GarbageRules.lackSpace(servers.all(), settings)).isFalse();
    servers.get("s1").usedBytes = 1L << 40;
    servers.get("s1").freeBytes = 1L << 30;
    assertThat(GarbageRules.lackSpace(servers.all(), settings)).isTrue();
  }

  @Test
  void deletingALostFileEndsTheAlarmAndUndeletingItRaisesItAgain() {
    try (MasterWorld world = new MasterWorld(6, 2, KEPT)) {
      world.sim.node(world.holderOf(world.place(world.published("/f", 1)).handle())).crash();
      world.sim.runUntil("it is lost", () -> world.status.chunksLost() == 1, MasterWorld.LIMIT);
      delete(world, "/f");
      world.sim.runUntil("no alarm", () -> world.status.chunksLost() == 0, Duration.ofSeconds(5));
      assertThat(undelete(world, "/f")).isNull();
      world.sim.runUntil("the alarm", () -> world.status.chunksLost() == 1, Duration.ofSeconds(5));
    }
  }

  @Test
  void aLargeFolderThatIsDeletedForGoodIsTakenApartBitByBit() {
    try (MasterWorld world = new MasterWorld(7, 3, KEPT)) {
      long handle = world.place(world.published("/big/z", 3)).handle();
      for (int i = 0; i < 3; i++) {
        String path = "/big/" + i + "/x".repeat(400);
        world.ask(id -> new MakeFolder(client(), id, path));
      }
      world.ask(id -> new Delete(client(), id, "/big", true, true));
      assertThat(undelete(world, "/big")).isEqualTo(Refusal.NOT_FOUND);
      world.sim.runFor(Duration.ofSeconds(15));
      assertThat(replicas(world, handle)).as("for its readers").isEqualTo(3);
      world.sim.runUntil(
          "all are deleted", () -> replicas(world, handle) == 0, Duration.ofSeconds(10));
    }
  }
}
