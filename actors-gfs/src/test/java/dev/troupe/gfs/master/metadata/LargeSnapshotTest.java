package dev.troupe.gfs.master.metadata;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.ContentSummary;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.Purge;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Snapshot;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.GfsMessage.Working;
import dev.troupe.gfs.MasterWorld;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.protocol.AttributeMessage.Summarize;
import dev.troupe.gfs.protocol.AttributeMessage.Summary;
import dev.troupe.gfs.protocol.GfsEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot that takes many steps shows one moment, and the master answers meanwhile. */
class LargeSnapshotTest {
  private static final String SETTINGS =
      "troupe.gfs.master { snapshot-step = 1, snapshot-events = 10, checkpoint-piece = 64 KiB }";
  private static final int FOLDERS = 100;
  private static final Snapshot ASK = new Snapshot(client(), 1_000_000, "/tree", "/copy");

  private Metadata state = Metadata.EMPTY;

  /** Its steps take ten seconds, and the last one copies /tree/z. */
  private static MasterWorld copying() {
    MasterWorld world = new MasterWorld(1, 3, SETTINGS);
    for (int i = 0; i < FOLDERS; i++) {
      String path = "/tree/" + i;
      world.ask(id -> new MakeFolder(client(), id, path));
    }
    world.published("/tree/z", 3);
    world.sim.node("master").disk().slow(Duration.ofMillis(100), Duration.ofMillis(100));
    assertThat(world.askAgain(ASK)).isInstanceOf(Working.class);
    return world;
  }

  private static Answer end(MasterWorld world, Snapshot ask) {
    for (int seconds = 0; seconds < 60; seconds++) {
      Answer answer = world.askAgain(ask);
      if (!(answer instanceof Working)) {
        return answer;
      }
      world.sim.runFor(Duration.ofSeconds(1));
    }
    throw new AssertionError("the snapshot does not end");
  }

  private static void assertWhole(MasterWorld world, String path) {
    Summary copy = (Summary) world.ask(id -> new Summarize(client(), id, path));
    assertThat(copy.content()).isEqualTo(new ContentSummary(1, FOLDERS + 1, 100, 300));
    Status file = (Status) world.ask(id -> new Stat(client(), id, path + "/z"));
    assertThat(world.place(file.file()).replicas()).hasSize(3);
  }

  @Test
  void itKeepsATreeThatIsPurgedMeanwhile() {
    try (MasterWorld world = copying()) {
      assertThat(world.ask(id -> new Delete(client(), id, "/tree", true))).isInstanceOf(Done.class);
      world.ask(id -> new Purge(client(), id, "/tree"));
      assertThat(world.ask(id -> new Stat(client(), id, "/copy"))).isInstanceOf(Refused.class);

      assertThat(end(world, ASK)).isInstanceOf(Done.class);
      world.sim.runFor(Duration.ofSeconds(5));
      assertWhole(world, "/copy");
    }
  }

  @Test
  void aNewMasterGoesOnWithIt() {
    try (MasterWorld world = copying()) {
      world.sim.runFor(Duration.ofSeconds(8));
      assertThat(world.askAgain(ASK)).isInstanceOf(Working.class);
      world.ask(id -> new MakeFolder(client(), id, "/tree/later"));
      world.crashAndRestart("master");

      assertThat(end(world, ASK)).isInstanceOf(Done.class);
      assertWhole(world, "/copy");
    }
  }

  @Test
  void itIsRefusedIfItsPathIsTakenMeanwhileAndTheNextOneWaitsForIt() {
    try (MasterWorld world = copying()) {
      world.ask(id -> new MakeFolder(client(), id, "/copy"));

      assertThat(end(world, new Snapshot(client(), ASK.id() + 1, "/tree", "/next")))
          .isInstanceOf(Done.class);
      assertThat(((Refused) end(world, ASK)).why()).isEqualTo(Refusal.ALREADY_EXISTS);
      assertWhole(world, "/next");
    }
  }

  @Test
  void aFewFilesWithManyChunksTakeStepsToo() {
    String settings = "troupe.gfs { chunk-size = 1 KiB, master.snapshot-step = 3 }";
    try (MasterWorld world = new MasterWorld(1, 3, settings)) {
      long file = world.draft().fileId();
      for (int chunk = 0; chunk < 4; chunk++) {
        world.lease(file, chunk, 0);
      }
      world.publish(file, "/tree/f", 4 << 10);

      assertThat(world.askAgain(ASK)).isInstanceOf(Working.class);
      assertThat(end(world, ASK)).isInstanceOf(Done.class);
      assertThat(world.ask(id -> new Snapshot(client(), id, "/copy/f", "/one")))
          .isInstanceOf(Done.class);
    }
  }

  private void apply(GfsEvent... events) {
    state = state.after(new GfsEvent.Batch(5, List.of(events)));
  }

  private long newChunk() {
    long draft = state.nextFileId();
    long handle = state.nextHandle();
    apply(new GfsEvent.DraftOpened(draft, 1_024, 3), new GfsEvent.ChunkAdded(draft, handle));
    return handle;
  }

  private long put(String path) {
    long id = state.nextFileId();
    newChunk();
    apply(new GfsEvent.Published(id, path, 100));
    return id;
  }

  private Map<String, List<Long>> chunksBelow(String top) {
    Map<String, List<Long>> files = new TreeMap<>();
    for (FileEntry file : state.names().filesBelow(NamespacePath.of(top), null)) {
      files.put(file.path().toString().substring(top.length()), new ArrayList<>(file.chunks()));
    }
    return files;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 100})
  void itHasTheLastChunksOfItsMomentThoughWritersReplaceThem(int step) {
    List.of("/t/a", "/t/b/a", "/t/b/b/a", "/t/b/c", "/t/c", "/t/d/a").forEach(this::put);
    long plain = put("/t/plain");
    long records = state.nextFileId();
    apply(new GfsEvent.RecordsCreated(records, "/t/r/log", 1_024, 3));
    apply(new GfsEvent.ChunkAdded(records, state.nextHandle()), new GfsEvent.Sealed(records, 100));
    Map<String, List<Long>> before = chunksBelow("/t");

    apply(new GfsEvent.SnapshotBegun("/t", "/t/b/copy", "node", "actor", 1));
    apply(new GfsEvent.LastChunkCopied(records, newChunk()));
    long draft = state.nextFileId();
    apply(new GfsEvent.Reopened(draft, plain, 100));
    apply(new GfsEvent.LastChunkCopied(draft, newChunk()), new GfsEvent.Appended(draft, 200));
    while (state.snapshot().next() != null) {
      apply(new GfsEvent.SnapshotAdvanced(step));
    }
    apply(new GfsEvent.SnapshotEnded(true));

    assertThat(chunksBelow("/t/b/copy")).isEqualTo(before);
    assertThat(state.names().recordsAt(NamespacePath.of("/t/b"))).hasSize(1);
    assertThat(state.names().namedFiles()).isEqualTo(2 * before.size());
    assertThat(state.names().folder(FolderRow.HIDDEN).below()).isEqualTo(FolderRow.Totals.NONE);
  }
}
