package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.stream.EventBytes;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.Streams;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.journal.WriteEventAdapter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No event is missing in the middle, and numbers that Pekko leaves out are no gap. */
class SequenceNumbersTest {
  @TempDir Path dir;

  /** Throws for each event. */
  public static final class Refusing implements WriteEventAdapter {
    @Override
    public String manifest(Object event) {
      return "";
    }

    @Override
    public Object toJournal(Object event) {
      throw new IllegalArgumentException("refused");
    }
  }

  @Test
  void afterAPartWithoutRoomNothingOfTheBatchIsStored() {
    FaultyDisk disk = new FaultyDisk();
    String large = "x".repeat(120_000);
    try (TestNode node = new TestNode(dir, disk, "")) {
      disk.full = true;
      assertThatThrownBy(
              () -> node.diary("a").add(large, large + large.substring(50_000), "3", "4"))
          .isInstanceOf(JournalFullException.class);
      assertThat(node.diary("a").recovered()).hasSize(1);
    }
  }

  @Test
  void aGapIsRefusedAlsoAfterAReopening() {
    try (EventStore store = TestStores.open(dir)) {
      TestStores.write(store, "a", 1, "x");
    }
    try (EventStore store = TestStores.open(dir)) {
      assertThatThrownBy(() -> TestStores.write(store, "a", 3, "z"))
          .isInstanceOf(SequenceGapException.class)
          .hasMessage("event 2 of a is missing: refused to store 3");
      TestStores.write(store, "a", 2, "y");
    }
  }

  @Test
  void aGapOnDiskIsNamed() {
    try (TestNode node = new TestNode(dir)) {
      node.diary("a").add("1");
      node.diary("b").add("1");
      EventStore store = TroupeJournal.get(node.system).store();
      List<EventBytes> copy = List.of(EventBytes.of(store.read("a", 1, 1, 1, 1).get(0).bytes()));
      TestStores.await(store.write(List.of(new Operation.Write(Streams.events("a"), 4, copy, 2))));
      TestStores.await(
          store.write(List.of(new Operation.Write(Streams.events("b"), 3, List.of(), 1))));

      assertThatThrownBy(() -> node.diary("a").recovered())
          .isInstanceOf(SequenceGapException.class)
          .hasMessageContaining("events 2 to 3 of a are missing");
      assertThatThrownBy(() -> node.diary("b").recovered())
          .hasMessageContaining("event 2 of b is missing");
    }
  }

  @Test
  void anActorGoesOnAfterRejectedEvents() {
    String adapter =
        "troupe.journal { event-adapters.no = \"%s\", event-adapter-bindings.\"java.lang.Long\" = no }";
    try (TestNode node =
        new TestNode(dir, Disk.real(), adapter.formatted(Refusing.class.getName()))) {
      node.diary("a").add(new Object(), "2", "x".repeat(300_000)).add(4L).add("5");
      node.diary("a").add(new Object());
      node.diary("a").add("6", new Object()).snapshot();
      node.diary("a").add("8").deleteSnapshots(8);
      assertThat(node.diary("a").recovered()).containsExactly("2", "5", "6", "8");
    }
  }

  @Test
  void aWriteOfMoreThanFourGibibytesIsRefusedAlone() {
    List<EventBytes> many = Collections.nCopies(4096, EventBytes.of(new byte[1 << 20]));
    try (EventStore store = TestStores.open(dir)) {
      CompletableFuture<Void> huge = store.write(List.of(Operation.Write.of("a", 1, many)));
      TestStores.write(store, "b", 1, "x");
      assertThatThrownBy(() -> TestStores.await(huge)).isInstanceOf(EventTooLargeException.class);
      assertThat(store.metrics().reopened()).isZero();
    }
  }
}
