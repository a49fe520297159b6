package dev.troupe.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import dev.troupe.journal.ScalaTests;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.pekko.persistence.CapabilityFlag;
import org.apache.pekko.persistence.japi.journal.JavaJournalSpec;
import org.apache.pekko.persistence.japi.snapshot.JavaSnapshotStoreSpec;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pekko's compatibility kit with all that is optional: on one node, and on three whose leaders die.
 */
@Tag("slow")
class PekkoTckTest {
  private static final int JOURNAL_TESTS = 17;
  private static final int SNAPSHOT_TESTS = 13;
  private static final String QUICK =
      """
      troupe.raft { heartbeat-interval = 50 ms, election-timeout-min = 300 ms, election-timeout-max = 600 ms }
      troupe.replicated { member-timeout = 1 s, operation-timeout = 50 s }
      """;

  @TempDir Path dir;

  @TestFactory
  Stream<DynamicTest> onOneNode() {
    TestGroup group = new TestGroup(dir, 0, "");
    IntFunction<Config> alone =
        node ->
            group.config(
                node, "troupe.replicated.members.own = \"" + group.hostAndPort(node) + "\"");
    return both(alone.apply(0), alone.apply(1), () -> {});
  }

  @TestFactory
  Stream<DynamicTest> onThreeWhileLeadersAreKilled() {
    return killingAtEvery(7);
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> onThreeWithALeaderKilledInEachTest() {
    return killingAtEvery(1);
  }

  /** The kit runs on a fourth node. The leader dies beside the first writes of a test. */
  private Stream<DynamicTest> killingAtEvery(int tests) {
    try (TestGroup group = new TestGroup(dir, 3, QUICK).startMembers()) {
      AtomicInteger begun = new AtomicInteger();
      List<CompletableFuture<Void>> kills = new ArrayList<>();
      Runnable kill =
          () -> {
            if (begun.incrementAndGet() % tests == 0) {
              kills.forEach(Await::await);
              int leader = group.leader();
              kills.add(
                  CompletableFuture.runAsync(() -> group.kill(leader))
                      .thenRun(() -> group.node(leader)));
            }
          };
      Stream<DynamicTest> results = both(group.config(3, ""), group.config(4, ""), kill);
      kills.forEach(Await::await);
      assertThat(kills).hasSizeGreaterThanOrEqualTo((JOURNAL_TESTS + SNAPSHOT_TESTS) / tests);
      return results;
    }
  }

  private static Stream<DynamicTest> both(Config journal, Config snapshots, Runnable beforeEach) {
    return Stream.concat(
        ScalaTests.of(new JournalKit(journal, beforeEach), JOURNAL_TESTS),
        ScalaTests.of(new SnapshotKit(snapshots, beforeEach), SNAPSHOT_TESTS));
  }

  static final class JournalKit extends JavaJournalSpec {
    private final Runnable before;

    JournalKit(Config config, Runnable before) {
      super(config);
      this.before = before;
    }

    @Override
    public void beforeEach() {
      before.run();
      super.beforeEach();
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

  static final class SnapshotKit extends JavaSnapshotStoreSpec {
    private final Runnable before;

    SnapshotKit(Config config, Runnable before) {
      super(config);
      this.before = before;
    }

    @Override
    public void beforeEach() {
      before.run();
      super.beforeEach();
    }

    @Override
    public CapabilityFlag supportsMetadata() {
      return CapabilityFlag.on();
    }
  }
}
