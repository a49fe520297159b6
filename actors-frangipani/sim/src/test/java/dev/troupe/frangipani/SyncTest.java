package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.petal.Put;
import dev.troupe.frangipani.petal.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a sync writes, and that this is enough. */
@Tag("slow")
class SyncTest extends Scene {
  SyncTest() {
    super(oneServer(FrangipaniWorld.SETTINGS, SyncTest::withSmallCache));
  }

  private static WorkstationSettings withSmallCache(WorkstationSettings usual) {
    return new WorkstationSettings(
        1 << 20,
        usual.maxLocks(),
        usual.writeBehind(),
        usual.timeLimit(),
        usual.maxCalls(),
        usual.exitGrace(),
        usual.closeBehind(),
        usual.syncClose(),
        usual.rescueFolder());
  }

  private List<Put> putsOf(Runnable work) {
    return messagesOf(work).stream()
        .flatMap(sent -> (sent instanceof Write write ? write.puts() : List.<Put>of()).stream())
        .toList();
  }

  private List<Layout.Region> regionsOf(Runnable work) {
    return putsOf(work).stream().map(put -> Layout.regionOf(put.block())).toList();
  }

  @Test
  void aSyncWritesTheRecordAndTheDataButNoMetadata() {
    append("w1", "/f", "text");
    assertThat(regionsOf(() -> sync("w1"))).containsExactly(Layout.Region.LOG, Layout.Region.DATA);
    on("w1", fs -> fs.rename("/f", "/g", true));
    assertThat(regionsOf(() -> sync("w1"))).containsExactly(Layout.Region.LOG);

    sim.node("w1").crash();

    assertThat(read("w2", "/g")).isEqualTo("text");
    assertSound("w2");
  }

  @Test
  void aSyncDoesNotWaitForTheCutOfADeletionAndTheReplayDoesIt() {
    append("w1", "/f", "text");
    sync("w1");
    on("w1", fs -> fs.delete("/f"));
    world.filter =
        (from, message) ->
            !(from.equals("w1")
                && message instanceof Request request
                && request.access() instanceof Write write
                && !write.cuts().isEmpty());

    sync("w1");
    sim.node("w1").crash();

    assertThat(names("w2", "/")).isEmpty();
    assertSound("w2");
  }

  @Test
  void theRecordStaysShortOverManySyncsAndACrashLosesNone() {
    Runnable work =
        () -> {
          for (int i = 0; i < 200; i++) {
            append("w1", "/file-" + i, "text " + i);
            sync("w1");
          }
        };
    assertThat(putsOf(work)).allMatch(put -> put.bytes().length <= 16 << 10);

    sim.node("w1").crash();

    for (int i = 0; i < 200; i++) {
      assertThat(read("w2", "/file-" + i)).isEqualTo("text " + i);
    }
    assertSound("w2");
  }

  @Test
  void aBlockThatHasLeftTheCacheIsNotReadFromItsOldPlace() {
    String large = "x".repeat(600_000);
    List.of("/a", "/b", "/c").forEach(path -> append("w2", path, large));
    sync("w2");
    on("w1", fs -> fs.mkdir("/d", 0755));
    append("w1", "/d/f", "text");
    sync("w1");

    List.of("/a", "/b", "/c", "/a", "/b", "/c").forEach(path -> read("w1", path));

    assertThat(names("w1", "/d")).containsExactly("f");
  }

  @Test
  void syncsThatComeDuringAWriteBackShareTheNext() {
    List<OpenFile> files = IntStream.range(0, 20).mapToObj(i -> open("w1", "/" + i)).toList();
    long before = on("w1", FrangipaniClient::status).writeBacks();

    on(
        "w1",
        fs ->
            CompletableFuture.allOf(
                files.stream()
                    .map(file -> appendAndSync(fs, file).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new)));

    assertThat(on("w1", FrangipaniClient::status).writeBacks() - before).isBetween(1L, 2L);
    sim.node("w1").crash();
    IntStream.range(0, 20).forEach(i -> assertThat(read("w2", "/" + i)).isEqualTo("synced"));
  }

  private static CompletionStage<Void> appendAndSync(FrangipaniClient fs, OpenFile file) {
    return fs.append(file, UTF_8.encode("synced")).thenCompose(end -> fs.sync(file));
  }

  @Test
  void writeBehindPutsInPlaceWhatSyncsHaveLeftInTheLog() {
    append("w1", "/f", "text");
    sync("w1");

    assertThat(regionsOf(() -> sim.runFor(Duration.ofSeconds(31)))).contains(Layout.Region.INODE);
    assertThat(putsOf(() -> assertThat(read("w2", "/f")).isEqualTo("text"))).isEmpty();
  }

  @Test
  void aRecovererThatReadsNoDataInARecordLosesNothingSynced() {
    List.of("/rewritten", "/longer", "/shorter").forEach(path -> append("w1", path, "old text"));
    sync("w1");
    OpenFile rewritten = open("w1", "/rewritten");
    OpenFile shorter = open("w1", "/shorter");
    on("w1", fs -> fs.truncate(rewritten, 0, false));
    on("w1", fs -> fs.truncate(shorter, 3, false));
    List.of("/rewritten", "/longer", "/new").forEach(path -> append("w1", path, "new"));
    sync("w1");

    sim.node("w1").crash();
    world.disks.values().forEach(disk -> disk.versions.replaceAll((key, it) -> asOfFd3f04f6(it)));

    assertThat(List.of("/rewritten", "/longer", "/shorter", "/new"))
        .map(path -> read("w2", path))
        .containsExactly("new", "old textnew", "old", "new");
    assertSound("w2");
  }

  /** That release reads a record only up to its orphans. */
  private static Version asOfFd3f04f6(Version stored) {
    if (Layout.regionOf(stored.key().block()) != Layout.Region.LOG) {
      return stored;
    }
    LogRecord whole = LogRecord.of(List.of(stored.bytes())).orElseThrow();
    LogRecord known =
        new LogRecord(
            whole.lease(),
            whole.sequence(),
            whole.metadata(),
            whole.cuts(),
            whole.orphans(),
            List.of(),
            Optional.empty());
    return stored.with(known.blocks(0).get(0).bytes());
  }
}
