package dev.troupe.replicated;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.Diary;
import dev.troupe.journal.TroupeReadJournal;
import dev.troupe.raft.Raft;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines that an application writes beside the include: each works, or stops the start. */
@Tag("slow")
class OrdinarySettingsTest {
  private static final String LOCAL =
      """
      pekko.persistence.journal.plugin = troupe.journal
      pekko.persistence.snapshot-store.plugin = troupe.snapshot-store
      """;

  @TempDir Path dir;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pekko.extensions = []",
        "pekko.library-extensions = []",
        "pekko.extensions = [], troupe.replicated.auto-start = auto"
      })
  void theMemberStartsBeforeAnyActorNeedsIt(String line) {
    try (TestGroup group = new TestGroup(dir, 1, line)) {
      assertThat(await(Raft.get(Adapter.toTyped(group.node(0))).status(TestGroup.WAIT))).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pekko.actor.provider = local | must be remote or cluster
          pekko.persistence.snapshot-store.plugin = pekko.persistence.snapshot-store.local | on one node
          pekko.persistence.journal.plugin = troupe.journal | all nodes share the snapshots
          pekko.actor.serialization-bindings { "dev.troupe.kryo.KryoMessage" = java } | bind an interface of your own
          """)
  void aLineThatCannotWorkStopsTheStart(String line, String sentence) {
    try (TestGroup group = new TestGroup(dir, 1, line)) {
      assertThatThrownBy(() -> group.node(0)).hasMessageContaining(sentence);
    }
  }

  @Test
  void withBothListsReplacedTheFirstUseSaysSo() {
    try (TestGroup group =
        new TestGroup(dir, 1, "pekko { extensions = [], library-extensions = [] }")) {
      assertThatThrownBy(() -> ReplicatedGroup.get(group.node(0))).hasMessageContaining("+=");
    }
  }

  @Test
  void aFolderThatIsSetAfterTheSubstitutionIsRefused() {
    Config loaded = ConfigFactory.load(ConfigFactory.parseString("include \"troupe-replicated\""));
    Config late = new TestGroup(dir, 1, "").config(0, "").withOnlyPath("troupe.journal.dir");
    assertThatThrownBy(() -> ActorSystem.create("app", late.withFallback(loaded)))
        .hasMessageContaining("is /raft, as troupe.journal.dir was empty");
  }

  @Test
  void anIncludeBelowALineThatItReplacesIsRefused() throws IOException {
    Files.writeString(
        dir.resolve("application.conf"),
        """
        pekko.remote.artery.advanced.maximum-frame-size = 8 MiB
        include "troupe-replicated"
        """);
    try (var loader =
        new URLClassLoader(new URL[] {dir.toUri().toURL()}, getClass().getClassLoader())) {
      assertThatThrownBy(() -> ActorSystem.create("app", ConfigFactory.load(loader), loader))
          .hasMessageContainingAll("application.conf: 1", "put the include first");
    }
  }

  @Test
  void theUsualReadJournalReadsTheDefaultJournal() {
    try (TestGroup group = new TestGroup(dir, 1, "")) {
      new Diary(group.node(0), "raft-trip|1").add("booked");
      assertThat(ids(group.node(0))).containsExactly("raft-trip|1");
    }
    try (TestGroup group = new TestGroup(dir, 1, LOCAL)) {
      new Diary(group.node(0), "local").add("noted");
      assertThat(ids(group.node(0))).as("without Raft's log").containsExactly("local");
    }
    try (TestGroup group = new TestGroup(dir, 1, "")) {
      assertThatThrownBy(() -> ids(group.node(0))).hasMessageContaining("which journal to query");
    }
  }

  private static List<String> ids(ActorSystem system) {
    return await(
        PersistenceQuery.get(system)
            .getReadJournalFor(TroupeReadJournal.class, TroupeReadJournal.IDENTIFIER)
            .currentPersistenceIds()
            .runWith(Sink.seq(), system));
  }
}
