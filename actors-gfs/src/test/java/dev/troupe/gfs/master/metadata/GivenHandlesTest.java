package dev.troupe.gfs.master.metadata;

import static dev.troupe.gfs.MasterWorld.LIMIT;
import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.MasterWorld;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.testkit.sim.JournalCopy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which replicas without a chunk the master collects. */
class GivenHandlesTest {

  @Test
  void skippedHandlesAreNotGiven() {
    GivenHandles given = new GivenHandles(List.of(90L), 90).with(3).with(4).with(6).with(20);
    assertThat(LongStream.range(0, 100).filter(given::contains)).containsExactly(3L, 4L, 6L, 20L);
  }

  @Test
  void theOldestRangesMergeAndLoseNoHandle() {
    GivenHandles given = new GivenHandles(List.of(0L), 0);
    for (int incarnation = 1; incarnation <= GivenHandles.MAX_RANGES + 1; incarnation++) {
      given = given.with(3L * incarnation);
    }
    assertThat(LongStream.range(0, 10).filter(given::contains)).containsExactly(3L, 4L, 5L, 6L, 9L);
  }

  @Test
  void aCheckpointWithoutRangesCoversAllItsChunks() {
    Metadata state =
        Metadata.EMPTY
            .after(new GfsEvent.DraftOpened(1, 1024, 1), 1)
            .after(new GfsEvent.ChunkAdded(1, 5L << 32), 1);
    assertThat(GivenHandles.of(List.of(), 9L << 32, state.names()).contains(5L << 32)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "snapshot-events = 5000, true",
    "snapshot-events = 1, true",
    "delete-unknown-replicas = on, false"
  })
  void chunksOfEarlierLivesAreCollectedAndUnknownOnesOnRequest(String settings, boolean kept) {
    try (MasterWorld world =
        new MasterWorld(1, 1, "troupe.gfs.master { garbage-delay = 1 s, " + settings + " }")) {
      long old = world.place(world.published("/old", 1)).handle();
      JournalCopy copy = new JournalCopy(world.sim.node("master"));
      long unknown = world.place(world.published("/a", 1)).handle();
      copy.restore();
      world.sim.node("master").restart();
      world.published("/b", 1);
      world.sim.runFor(Duration.ofSeconds(5));
      world.crashAndRestart("master");
      world.ask(id -> new GfsMessage.Delete(client(), id, "/old", false, true));

      Map<Long, ?> replicas = world.servers.get("s1").replicas;
      world.sim.runUntil("it is collected", () -> !replicas.containsKey(old), LIMIT);
      world.sim.runFor(Duration.ofSeconds(5));
      assertThat(replicas.containsKey(unknown)).isEqualTo(kept);
    }
  }
}
