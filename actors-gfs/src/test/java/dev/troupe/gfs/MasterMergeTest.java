package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.common.PackedListing;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.gfs.protocol.AttributeMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The merge of two folders, on the real master. */
class MasterMergeTest {
  private static final List<String> BEFORE = List.of("/a/t/1/old", "/a/t/2/old", "/a/t/keys/k");

  private final MasterWorld world = new MasterWorld(1, 3);

  @BeforeEach
  void fill() {
    BEFORE.forEach(path -> world.published(path, 1));
    List.of("/run/new/2/new", "/run/new/3/new").forEach(path -> world.published(path, 1));
  }

  @AfterEach
  void stop() {
    world.close();
  }

  private FileStatus stat(String path) {
    return ((GfsMessage.Status) world.ask(id -> new GfsMessage.Stat(client(), id, path))).file();
  }

  private List<String> files(String folder) {
    Answer answer = world.ask(id -> new GfsMessage.ListFolder(client(), id, folder, "", 100, true));
    List<String> all = new ArrayList<>();
    for (FileStatus one : PackedListing.of(answer).files()) {
      all.addAll(one.kind() == FileKind.FOLDER ? files(one.path()) : List.of(one.path()));
    }
    return all;
  }

  private FolderMerge replacing(List<String> replaced, List<String> kept) {
    Answer answer = world.ask(id -> new AttributeMessage.Summarize(client(), id, "/a/t"));
    ContentSummary all = ((AttributeMessage.Summary) answer).content();
    FolderVersion now = new FolderVersion(stat("/a/t").modifiedMillis(), all.files(), all.length());
    return new FolderMerge("/run/new", "/a/t", Optional.of(now), replaced, kept, "/run/done");
  }

  /** Null if it is done. */
  private Refusal merge(FolderMerge merge) {
    return world.ask(id -> new GfsMessage.Merge(client(), id, merge)) instanceof Refused refused
        ? refused.why()
        : null;
  }

  @Test
  void foldersOfOneNameBecomeOneAndAreDurable() {
    assertThat(merge(FolderMerge.adding("/run/new", "/a/t", "/run/done"))).isNull();
    world.crashAndRestart("master");
    assertThat(files("/a"))
        .containsExactly("/a/t/1/old", "/a/t/2/new", "/a/t/2/old", "/a/t/3/new", "/a/t/keys/k");
  }

  @Test
  void aReplacedFolderCanBeUndeleted() {
    assertThat(merge(replacing(List.of("/a/t/2", "/a/t/3"), List.of()))).isNull();
    assertThat(files("/a"))
        .containsExactly("/a/t/1/old", "/a/t/2/new", "/a/t/3/new", "/a/t/keys/k");
    world.ask(id -> new GfsMessage.Undelete(client(), id, "/a/t/2", 0, "/back"));
    assertThat(files("/back")).containsExactly("/back/old");
  }

  @Test
  void keptNamesOutliveTheWholeFolder() {
    assertThat(merge(replacing(List.of("/a/t"), List.of("keys", "absent")))).isNull();
    assertThat(files("/a")).containsExactly("/a/t/2/new", "/a/t/3/new", "/a/t/keys/k");
  }

  @Test
  void aTakenNameLeavesAllAsItWas() {
    world.published("/run/new/keys/k", 1);
    assertThat(merge(replacing(List.of("/a/t/2"), List.of()))).isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(files("/a")).isEqualTo(BEFORE);
    assertThat(files("/run")).hasSize(3);
  }

  @Test
  void anUploadMeanwhileIsNotReplaced() {
    FolderMerge merge = replacing(List.of("/a/t/2"), List.of());
    world.published("/a/t/2/upload", 1);
    assertThat(merge(merge)).isEqualTo(Refusal.NOT_EMPTY);
    assertThat(files("/a")).contains("/a/t/2/old", "/a/t/2/upload");
  }

  @Test
  void theReceiptMakesARepeatHarmless() {
    assertThat(merge(replacing(List.of("/a/t"), List.of()))).isNull();
    world.published("/run/new/late", 1);
    assertThat(merge(replacing(List.of("/a/t"), List.of()))).isNull();
    assertThat(files("/a")).containsExactly("/a/t/2/new", "/a/t/3/new");
  }

  @Test
  void timesRiseUpToTheRootThoughTheClockIsBehind() {
    long ahead = stat("/a").modifiedMillis() + 1_000_000;
    List<String> folders = List.of("/", "/a", "/a/t", "/a/t/2", "/a/t/1");
    for (String path : folders) {
      world.ask(
          id ->
              new AttributeMessage.SetAttributes(client(), id, path, "ann", null, null, ahead, -1));
    }
    assertThat(merge(replacing(List.of("/a/t/2"), List.of()))).isNull();
    assertThat(folders.stream().map(path -> stat(path).modifiedMillis() - ahead))
        .containsExactly(1L, 1L, 1L, 1L, 0L);
    assertThat(stat("/a/t/2").attributes().owner()).isEqualTo("ann");
  }

  @Test
  void nothingOutsideTheTargetIsReplaced() {
    assertThat(merge(replacing(List.of("/a"), List.of()))).isEqualTo(Refusal.BAD_REQUEST);
    assertThat(merge(FolderMerge.adding("/run/new", "/run", "/done")))
        .isEqualTo(Refusal.BAD_REQUEST);
    assertThat(files("/a")).isEqualTo(BEFORE);
  }
}
