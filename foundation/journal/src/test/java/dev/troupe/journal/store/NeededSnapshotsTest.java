package dev.troupe.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Diary;
import dev.troupe.journal.Disk;
import dev.troupe.journal.FaultyDisk;
import dev.troupe.journal.Folders;
import dev.troupe.journal.TestNode;
import dev.troupe.journal.TestStores;
import dev.troupe.journal.snapshot.SnapshotFolder;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An actor never starts with the rest of its events because their snapshot is gone. */
class NeededSnapshotsTest {
  @TempDir Path dir;

  private Path latest() throws IOException {
    return new SnapshotFolder(Disk.real(), dir.resolve("snapshots")).list("a").get(0).file();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theRecoveryFailsAndNamesTheSnapshot(boolean optional) throws IOException {
    String setting = "troupe.snapshot-store.snapshot-is-optional = " + optional;
    try (TestNode node = new TestNode(dir, Disk.real(), setting)) {
      node.diary("a").add("1").snapshot().add("2").snapshot().deleteEvents(2);
      Path needed = latest();
      Files.writeString(needed, "damaged");
      assertThatThrownBy(() -> node.diary("a").recovered()).hasMessageContaining(needed.toString());
      Files.delete(needed);
      assertThatThrownBy(() -> node.diary("a").recovered())
          .isInstanceOf(DamagedJournalException.class)
          .hasMessageContainingAll(needed.toString(), "events of a up to 2 were deleted");
    }
  }

  @Test
  void anOlderSnapshotServesIfItsEventsAreThere() throws IOException {
    try (TestNode node = new TestNode(dir)) {
      node.diary("a").add("1").snapshot().add("2").snapshot().deleteEvents(1);
      Files.delete(latest());
      assertThat(node.diary("a").recovered()).containsExactly("1", "2");
    }
  }

  @Test
  void deletingOlderSnapshotsKeepsTheNeed() throws IOException {
    try (TestNode node = new TestNode(dir)) {
      node.diary("a").add("1").snapshot().add("2").snapshot().deleteEvents(2).deleteSnapshots(1);
      Files.delete(latest());
      assertThatThrownBy(() -> node.diary("a").recovered()).hasMessageContaining("is missing");
    }
  }

  @Test
  void whatAnActorDeletesOnPurposeIsNotMissed() {
    try (TestNode node = new TestNode(dir)) {
      node.diary("a").add("1", "2").deleteEvents(1);
      node.diary("b").add("1").snapshot().deleteEvents(1).deleteSnapshots(1).add("2");
      assertThat(node.diary("a").recovered()).containsExactly("2");
      assertThat(node.diary("b").recovered()).containsExactly("2");
    }
  }

  @Test
  void aSnapshotThatIsBeingSavedSurvivesARestartOfItsActor() throws Exception {
    FaultyDisk disk = new FaultyDisk();
    try (TestNode node = new TestNode(dir, disk, "")) {
      Diary first = node.diary("a").add("1").deleteEvents(1);
      disk.holdSyncs = new CountDownLatch(1);
      CompletableFuture<Object> saved = first.beginSnapshot();
      Await.until("it is written", () -> Folders.content(dir.resolve("snapshots")).size() == 2);
      Diary second = node.diary("a");
      node.diary("a later one").recovered();
      disk.holdSyncs.countDown();

      TestStores.await(saved);
      assertThat(second.recovered()).containsExactly("1");
      Files.delete(latest());
      assertThatThrownBy(() -> node.diary("a").recovered()).hasMessageContaining("is missing");
    }
  }
}
