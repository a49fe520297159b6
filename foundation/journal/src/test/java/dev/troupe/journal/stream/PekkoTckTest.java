package dev.troupe.journal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.ScalaTests;
import dev.troupe.journal.TestStores;
import dev.troupe.journal.store.EventStore;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.persistence.CapabilityFlag;
import org.apache.pekko.persistence.japi.journal.JavaJournalSpec;
import org.apache.pekko.persistence.japi.snapshot.JavaSnapshotStoreSpec;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.WriteEventAdapter;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Pekko's own compatibility kit for journals and snapshot stores, with all that is optional. */
class PekkoTckTest {
  /** What the kits of Pekko 1.7 have with these capabilities. */
  private static final int JOURNAL_TESTS = 17;

  private static final int SNAPSHOT_TESTS = 13;

  /** The kit's first answer waits until RocksDB is unpacked and the folder is opened. */
  private static Config config(Path dir) {
    return ConfigFactory.parseString("pekko.test.single-expect-default = 60 s")
        .withFallback(TestStores.config(dir));
  }

  @TestFactory
  Stream<DynamicTest> journal(@TempDir Path dir) {
    return ScalaTests.of(new Journal(config(dir)), JOURNAL_TESTS);
  }

  /** The kit has no switch for tags, so an adapter gives one to each of its events. */
  @TestFactory
  Stream<DynamicTest> journalWithTags(@TempDir Path dir) {
    String tagging =
        "troupe.journal { event-adapters.tag = \"%s\", event-adapter-bindings.\"java.lang.Object\" = tag }";
    Config tags = ConfigFactory.parseString(tagging.formatted(Tagging.class.getName()));
    Stream<DynamicTest> kit =
        ScalaTests.of(new Journal(tags.withFallback(config(dir))), JOURNAL_TESTS);
    try (EventStore store = TestStores.open(dir)) {
      assertThat(store.page(Streams.tag("kit"), 1, 1, 1).highest())
          .isGreaterThan(5 * JOURNAL_TESTS);
    }
    return kit;
  }

  /** Tags each event. */
  public static final class Tagging implements WriteEventAdapter {
    @Override
    public String manifest(Object event) {
      return "";
    }

    @Override
    public Object toJournal(Object event) {
      return new Tagged(event, Set.of("kit"));
    }
  }

  @TestFactory
  Stream<DynamicTest> snapshotStore(@TempDir Path dir) {
    return ScalaTests.of(new Snapshots(config(dir)), SNAPSHOT_TESTS);
  }

  static final class Journal extends JavaJournalSpec {
    Journal(Config config) {
      super(config);
    }

    @Override
    public CapabilityFlag supportsRejectingNonSerializableObjects() {
      return CapabilityFlag.on();
    }

    @Override
    public CapabilityFlag supportsMetadata() {
      return CapabilityFlag.on();
    }
  }

  static final class Snapshots extends JavaSnapshotStoreSpec {
    Snapshots(Config config) {
      super(config);
    }

    @Override
    public CapabilityFlag supportsMetadata() {
      return CapabilityFlag.on();
    }
  }
}
