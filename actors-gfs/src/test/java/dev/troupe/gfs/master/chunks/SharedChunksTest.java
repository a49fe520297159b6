package dev.troupe.gfs.master.chunks;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Purge;
import dev.troupe.gfs.GfsMessage.Snapshot;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.MasterWorld;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.protocol.AttributeMessage.SetReplication;
import dev.troupe.gfs.protocol.GfsEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the master cares for chunks that several files have (§3.4). */
class SharedChunksTest {

  @Test
  void aCopyGoesOnWhenTheFileThatItBeganForIsForgotten() {
    try (MasterWorld world = new MasterWorld(1, 3)) {
      long version = world.place(world.published("/f", 2)).version();
      world.ask(id -> new Snapshot(client(), id, "/f", "/copy"));
      FileStatus copy = ((Status) world.ask(id -> new Stat(client(), id, "/copy"))).file();
      world.servers.values().forEach(server -> server.deaf = CopyReplica.class::isInstance);
      world.ask(id -> new SetReplication(client(), id, "/f", 3));
      world.ask(id -> new SetReplication(client(), id, "/copy", 3));
      world.sim.runUntil("a copy begins", () -> world.status.copies() == 1, MasterWorld.LIMIT);

      world.ask(id -> new Delete(client(), id, "/f", false));
      world.ask(id -> new Purge(client(), id, "/f"));
      world.sim.runFor(Duration.ofMillis(500));
      world.servers.values().forEach(server -> server.deaf = order -> false);
      world.sim.runFor(Duration.ofSeconds(2));

      assertThat(world.place(copy).version()).isEqualTo(version + 1);
      assertThat(world.place(copy).replicas()).hasSize(3);
    }
  }

  /** A file /f of so many chunks, with snapshots /1, /2 and so on. */
  private static Metadata withSnapshots(int chunks, int snapshots) {
    Metadata state = Metadata.EMPTY.after(new GfsEvent.DraftOpened(1, 1024, 3), 1);
    for (int handle = 1; handle <= chunks; handle++) {
      state = state.after(new GfsEvent.ChunkAdded(1, handle), 1);
    }
    state = state.after(new GfsEvent.Published(1, "/f", chunks * 1024L), 1);
    for (int i = 1; i <= snapshots; i++) {
      state = state.after(new GfsEvent.SnapshotTaken("/f", "/" + i), 1);
    }
    return state;
  }

  @Test
  void snapshotsDoNotMakeAPartOfTheSweepTakeLonger() {
    Metadata state = withSnapshots(120, 99);
    ChunkSweep sweep = new ChunkSweep();
    List<ChunkEntry> all = new ArrayList<>();
    do {
      List<ChunkEntry> part = sweep.next(state);
      assertThat(part).hasSizeBetween(1, ChunkSweep.PART / 100);
      all.addAll(part);
    } while (!sweep.isAtEnd());
    assertThat(all).hasSize(120).doesNotHaveDuplicates();
  }

  @Test
  void theSlowSweepTakesAHundredTicksForManyChunks() {
    assertThat(ChunkSweep.slowPart(withSnapshots(120, 0))).isEqualTo(100);
    assertThat(ChunkSweep.slowPart(withSnapshots(20_000, 0))).isEqualTo(200);
  }

  @Test
  void aFewSnapshotsDoNotSlowTheSlowSweep() {
    Metadata state = withSnapshots(120, 20);
    assertThat(new ChunkSweep().next(state, ChunkSweep.slowPart(state))).hasSize(100);
  }

  @Test
  void aChunkBelongsToTheLiveFileWithTheMostReplicas() {
    Metadata state =
        withSnapshots(1, 3)
            .after(new GfsEvent.ReplicationSet(1, 9), 1)
            .after(new GfsEvent.ReplicationSet(3, 4), 1);
    assertThat(state.chunk(1).fileId()).isEqualTo(1);
    state = state.after(new GfsEvent.Hidden(state.nextFileId(), "/f"), 1);
    assertThat(state.chunk(1).fileId()).isEqualTo(3);
  }
}
