package dev.troupe.replicated;

import static dev.troupe.replicated.TestGroup.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.Diary;
import dev.troupe.raft.RaftNotice;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Classic persistent actors on real members with their state on disk. */
class RaftJournalTest {
  private static final String SHORT_LOG =
      "troupe.raft.snapshot { log-bytes = 256 KiB, keep-bytes = 0, chunk-bytes = 10000 }";

  @TempDir Path dir;

  private static String noise(int characters) {
    byte[] bytes = new byte[characters / 2];
    new Random(characters).nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private static <T extends RaftNotice> TestProbe<T> notices(ActorSystem system, Class<T> type) {
    TestProbe<T> probe = TestProbe.create(Adapter.toTyped(system));
    system.eventStream().subscribe(Adapter.toClassic(probe.ref()), type);
    return probe;
  }

  @Test
  @Tag("slow")
  void aMemberThatWasAwayGetsACheckpointAndServesFromIt() {
    try (TestGroup group =
        new TestGroup(dir, 3, SHORT_LOG + "\ntroupe.raft.read.at = member").startMembers()) {
      Diary first = new Diary(group.node(0), "a").add("1");
      group.kill(2);
      String large = noise(3_000_000);
      List<TestProbe<RaftNotice.SnapshotTaken>> taken =
          Stream.of(0, 1)
              .map(node -> notices(group.node(node), RaftNotice.SnapshotTaken.class))
              .toList();
      new Diary(group.node(3), "a").add(large).snapshot().deleteEvents(2).add(large, "4");
      taken.forEach(probe -> probe.receiveMessage(WAIT));
      assertThatThrownBy(() -> first.deleteEvents(Long.MAX_VALUE))
          .isInstanceOf(WriterFencedException.class);
      assertThatThrownBy(() -> first.deleteSnapshots(Long.MAX_VALUE))
          .isInstanceOf(WriterFencedException.class);
      assertThatThrownBy(() -> first.add("stale")).isInstanceOf(WriterFencedException.class);

      List<Object> all = List.of("1", large, large, "4");
      assertThat(new Diary(group.node(3), "a").recovered().equals(all)).as("on a client").isTrue();
      assertThat(new Diary(group.node(2), "a").recovered().equals(all)).as("sent").isTrue();
      Stream.of(0, 1, 2).forEach(group::kill);
      group.node(1);
      assertThat(new Diary(group.node(2), "a").recovered().equals(all))
          .as("after a crash")
          .isTrue();
    }
  }

  @Test
  void aCheckpointThatLacksAFileStopsTheMemberByName() throws IOException {
    try (TestGroup group =
        new TestGroup(dir, 1, SHORT_LOG + "\ntroupe.replicated.auto-start = off")) {
      TestProbe<RaftNotice.SnapshotTaken> taken =
          notices(group.node(0), RaftNotice.SnapshotTaken.class);
      Diary diary = new Diary(group.node(0), "a").add(noise(400_000));
      taken.receiveMessage(WAIT);
      diary.add("after it");
      group.kill(0);
      try (Stream<Path> files = Files.walk(group.folder(0).resolve("raft"))) {
        for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
          Files.delete(table);
        }
      }
      TestProbe<RaftNotice.Stopped> stopped = notices(group.node(0), RaftNotice.Stopped.class);
      ReplicatedGroup.get(group.node(0));
      assertThat(stopped.receiveMessage(WAIT).why()).contains(".checkpoint", ".sst is missing");
    }
  }

  @Test
  void aFlippedBitStopsTheMemberByName() throws IOException {
    try (TestGroup group = new TestGroup(dir, 1, SHORT_LOG)) {
      TestProbe<RaftNotice.SnapshotTaken> taken =
          notices(group.node(0), RaftNotice.SnapshotTaken.class);
      TestProbe<RaftNotice.Stopped> stopped = notices(group.node(0), RaftNotice.Stopped.class);
      Diary diary = new Diary(group.node(0), "a").add(noise(400_000));
      // The log is long before the event is applied, so a checkpoint may come that lacks it.
      while (taken.receiveMessage(WAIT).bytes() < 200_000) {
        diary.add("makes the next one due");
      }
      diary.add("after it");
      File state = group.folder(0).resolve("raft/replicated/n0/state").toFile();
      File table =
          Stream.of(state.listFiles((in, name) -> name.endsWith(".sst")))
              .max(Comparator.comparingLong(File::length))
              .orElseThrow();
      byte[] bytes = Files.readAllBytes(table.toPath());
      bytes[bytes.length / 2] ^= 1;
      Files.write(table.toPath(), bytes, StandardOpenOption.WRITE);
      new Diary(group.node(0), "a");
      assertThat(stopped.receiveMessage(WAIT).why()).contains(table.getName() + " is damaged");
    }
  }

  @Test
  void withoutAMajorityARecoveryFailsInTime() {
    try (TestGroup group = new TestGroup(dir, 3, "troupe.replicated.operation-timeout = 300 ms")) {
      assertThatThrownBy(() -> new Diary(group.node(0), "a").recovered())
          .isInstanceOf(GroupUnavailableException.class)
          .hasMessageContaining("no majority of the group replicated");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "troupe.raft.journal-plugin, troupe.replicated.journal",
    "troupe.raft.snapshot-plugin, ''",
    "troupe.replicated.members.n1, nowhere",
    "troupe.replicated.part-bytes, 10"
  })
  void aBadSettingEndsTheStartByName(String key, String value) {
    try (TestGroup group = new TestGroup(dir, 1, key + " = \"" + value + "\"")) {
      assertThatThrownBy(() -> group.node(0)).hasMessageContaining(key.replace(".n1", ""));
    }
  }
}
