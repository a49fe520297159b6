package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.query.QueriesTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.pekko.persistence.journal.Tagged;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A folder of format 1, left by a crash: events in the tables, a write-ahead file and a snapshot.
 */
class FormatOneTest {
  @TempDir Path dir;

  @BeforeEach
  void unpack() throws IOException {
    try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream("/format-1.zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(dir.resolve(entry.getName()));
        } else {
          Files.copy(zip, dir.resolve(entry.getName()));
        }
      }
    }
  }

  @Test
  void opensWholeAndGoesOn() {
    try (TestNode node = new TestNode(dir)) {
      node.diary("plain").add(new Tagged("4", Set.of("red")));
      node.diary("new").add("1");
      node.crash();
    }
    try (TestNode node = new TestNode(dir)) {
      assertThat(node.diary("plain").recovered()).containsExactly("1", "2", "3", "4");
      assertThat(node.diary("snapshot").recovered()).containsExactly("1", "2", "3");
      assertThat(node.diary("deleted").recovered()).containsExactly("2");
      assertThat(node.diary("rejected").recovered()).containsExactly("1", "3");
      assertThat(QueriesTest.all(node, QueriesTest.of(node).currentPersistenceIds()))
          .containsExactly("deleted", "plain", "rejected", "snapshot", "new");
    }
  }

  @Test
  void itsEventsAreFoundBySlices() {
    try (TestNode node = new TestNode(dir)) {
      assertThat(SlicesTest.current(node, ""))
          .map(event -> event.persistenceId() + event.sequenceNr())
          .containsExactly(
              "deleted2", "plain1", "plain2", "plain3", "rejected1", "rejected3", "snapshot3");
    }
  }

  @Test
  void itsSnapshotsAreMissedFromItsFirstStartOn() throws IOException {
    new TestNode(dir).close();
    Folders.delete(dir.resolve("snapshots"));
    try (TestNode node = new TestNode(dir)) {
      assertThatThrownBy(() -> node.diary("snapshot").recovered())
          .hasMessageContaining("the snapshot is missing");
    }
  }
}
