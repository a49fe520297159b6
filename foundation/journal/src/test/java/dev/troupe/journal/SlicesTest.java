package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.query.QueriesTest;
import dev.troupe.journal.rocks.Tables;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.Streams;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlicesTest extends SlicesContract {
  private TestNode shared;

  @BeforeAll
  void start(@TempDir Path dir) {
    shared =
        new TestNode(
            dir,
            Disk.real(),
            "troupe.read-journal { max-buffer-size = 3, refresh-interval = 10ms }");
  }

  @AfterAll
  void stop() {
    shared.close();
  }

  @Override
  protected ActorSystem one() {
    return shared.system;
  }

  @Override
  protected ActorSystem other() {
    return shared.system;
  }

  @Override
  protected String readJournal() {
    return TroupeReadJournal.IDENTIFIER;
  }

  static List<EventEnvelope<Object>> current(TestNode node, String type) {
    return QueriesTest.all(
        node, QueriesTest.of(node).currentEventsBySlices(type, 0, 1023, Offset.noOffset()));
  }

  private static void step(EventStore store, List<String> ids) {
    TestStores.await(store.indexSlices(new SliceIndex.Step("T", ids, false)));
  }

  @Test
  @Tag("slow")
  void aBuildAmongWritesAndCrashesGivesEachEventOnceAndInOrder(@TempDir Path dir) {
    Random random = new Random(31);
    Map<String, List<Object>> written = new TreeMap<>();
    for (int incarnation = 0; incarnation < 4; incarnation++) {
      try (TestNode node = new TestNode(dir)) {
        for (int i = 0; i < 40; i++) {
          String id = "T|" + random.nextInt(30);
          if (incarnation > 0 && random.nextInt(4) == 0) {
            step(TroupeJournal.get(node.system).store(), List.of(id));
          } else {
            String event = incarnation + "/" + i + " ".repeat(20_000); // so that files are settled
            node.diary(id).add(event);
            written.computeIfAbsent(id, first -> new ArrayList<>()).add(event.strip());
          }
        }
        node.crash();
      }
    }
    try (TestNode node = new TestNode(dir)) {
      Map<String, List<Object>> found = new TreeMap<>();
      for (EventEnvelope<Object> event : current(node, "T")) {
        found
            .computeIfAbsent(event.persistenceId(), first -> new ArrayList<>())
            .add(event.event().toString().strip());
      }
      assertThat(found).isEqualTo(written);
    }
  }

  @Test
  void aTypeThatNobodyAsksForHasNoIndex() {
    current(shared, "Asked");
    shared.diary("Unasked|a").add("1");
    EventStore store = TroupeJournal.get(shared.system).store();
    assertThat(store.page(Streams.slices("Unasked"), 1, 9, 9).highest()).isZero();
  }

  @Test
  void theLargestWriteHasRoomForItsIndex(@TempDir Path dir) {
    try (EventStore store = TestStores.open(dir)) {
      step(store, List.of());
      String id = "T|" + "i".repeat(1_000);
      long space = store.largestWrite() - TestStores.event(id, 1, "").encodedBytes();
      TestStores.write(store, id, 1, "x".repeat((int) space));
      assertThat(store.page(Streams.slices("T"), 1, 9, 9).entries()).hasSize(1);
    }
  }

  @Test
  void anOpenedFolderShutsOutVersionsThatWouldNotKeepAnIndex(@TempDir Path dir) {
    TestStores.open(dir).abandon();
    assertThat(formatOf(dir)).isEqualTo(6);
    try (EventStore store = TestStores.open(dir)) {
      store.raiseFormat(7);
      store.abandon();
    }
    TestStores.open(dir).close();
    assertThat(formatOf(dir)).isEqualTo(7);
  }

  private static long formatOf(Path dir) {
    Tables tables = Tables.openReadOnly(dir.resolve("tables"), dir);
    try {
      return tables.format();
    } finally {
      tables.close();
    }
  }
}
