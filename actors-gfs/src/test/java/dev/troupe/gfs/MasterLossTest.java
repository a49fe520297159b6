package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.LIMIT;
import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.CreateRecords;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Status;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When the master takes a chunk for lost, and what it says of it. */
class MasterLossTest {

  private static String crashHolder(MasterWorld world, FileStatus file) {
    String holder = world.holderOf(world.place(file).handle());
    world.sim.node(holder).crash();
    return holder;
  }

  private static void neverLost(MasterWorld world, Duration time) {
    Duration end = world.sim.now().plus(time);
    world.sim.runUntil(
        "the time is over",
        () -> {
          assertThat(world.status.chunksLost()).isZero();
          return world.sim.now().compareTo(end) >= 0;
        },
        time.plus(LIMIT));
  }

  @Test
  void lostAndUnderReplicatedChunksAreCountedApartUntilTheFileIsDeleted() {
    try (MasterWorld world = new MasterWorld(1, 3)) {
      world.published("/three", 3);
      crashHolder(world, world.published("/one", 1));

      world.sim.runUntil("it is lost", () -> world.status.chunksLost() > 0, LIMIT);

      assertThat(world.status.chunksLost()).isEqualTo(1);
      assertThat(world.status.chunksUnderReplicated()).isEqualTo(1);
      assertThat(world.status.chunksBelowReplication()).isEqualTo(2);
      assertThat(world.status.lostFiles()).containsExactly("/one");
      world.ask(id -> new Delete(client(), id, "/one", false));
      world.sim.runUntil("none is", () -> world.status.chunksLost() == 0, Duration.ofSeconds(1));
    }
  }

  @Test
  void aNewMasterWaitsForReportsAndThenKnowsWhereTheChunkWas() {
    for (int snapshotEvents : new int[] {1, 5000}) {
      String settings = "troupe.gfs.master.snapshot-events = " + snapshotEvents;
      try (MasterWorld world = new MasterWorld(2, 3, settings)) {
        FileStatus file = world.published("/one", 1);
        String holder = crashHolder(world, file);
        world.crashAndRestart("master");

        neverLost(world, Duration.ofSeconds(25));
        assertThat(world.status.awaitsReports()).isTrue();
        assertThat(world.place(file).lost()).isFalse();

        world.sim.runUntil("it is lost", () -> world.status.chunksLost() == 1, LIMIT);
        assertThat(world.place(file).lost()).isTrue();
        assertThat(world.place(file).lastOn()).containsExactly(holder);

        world.sim.node(holder).restart();
        world.sim.runUntil("it is back", () -> world.status.chunksLost() == 0, LIMIT);
      }
    }
  }

  @Test
  void aMasterThatStoodStillRaisesNoAlarm() {
    try (MasterWorld world = new MasterWorld(3, 1)) {
      world.published("/one", 1);
      world.sim.runFor(Duration.ofSeconds(35));
      world.sim.node("s1").pause();
      world.sim.node("master").pause();
      world.sim.runFor(LIMIT);

      world.sim.node("master").resume();
      neverLost(world, Duration.ofSeconds(2));
      world.sim.node("s1").resume();
      neverLost(world, LIMIT);
    }
  }

  @Test
  void aLostFileOfRecordsTellsWritersWhyAndCanBeDeleted() {
    try (MasterWorld world = new MasterWorld(4, 2)) {
      FileStatus file =
          ((Status) world.ask(id -> new CreateRecords(client(), id, "/log", 0, 1))).file();
      world.lease(file.fileId(), 0, 0);
      String holder = crashHolder(world, file);
      world.crashAndRestart("master");
      world.sim.runUntil("it is lost", () -> world.status.chunksLost() == 1, LIMIT);
      Duration began = world.sim.now();

      Refused refused =
          (Refused) world.ask(id -> new AskLease(client(), id, file.fileId(), 0, 0, null));
      assertThat(refused.text()).contains("chunk 0 is lost").endsWith("last on " + holder);

      world.ask(id -> new Delete(client(), id, "/log", false));
      assertThat(world.sim.now().minus(began)).isLessThan(Duration.ofSeconds(35));
    }
  }
}
