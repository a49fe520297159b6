package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.store.EventStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Harms each file and folder of a journal in turn, and starts on it three times, the last time with
 * a whole node. The table of what happened is left in {@code target/every-file-*.md}.
 */
@Order(1)
class EveryFileTest {
  private static final String SETTINGS = "troupe.journal.reserve-bytes = 4 KiB";
  private static final String ALL_DATA = "all data";

  private enum Harm {
    REMOVED,
    EMPTIED,
    CUT,
    DOUBLED
  }

  @TempDir Path dir;
  private final List<Object> events = new ArrayList<>();

  private JournalSettings settingsOfCopy;
  private List<String> stored;

  @Test
  @Tag("slow")
  void afterACrash() throws Exception {
    write(true, 40);
    harmEach("after-a-crash");
  }

  @Test
  @Tag("soak")
  void afterAnOrderlyEnd() throws Exception {
    write(false, 40);
    harmEach("after-an-orderly-end");
  }

  @Test
  void theOnlyWriteAheadFileOfAYoungJournalIsMissed() throws Exception {
    EventStore store = TestStores.open(dir);
    TestStores.write(store, "a", 1, "x");
    store.abandon();
    Files.delete(dir.resolve("wal/00000001.wal"));
    assertThatThrownBy(() -> TestStores.open(dir)).hasMessageContaining("no write-ahead file");
  }

  @Test
  void snapshotsAloneAreASignOfData() throws Exception {
    Files.createDirectories(dir.resolve("snapshots/a"));
    assertThatThrownBy(() -> TestStores.open(dir)).hasMessageContaining("the tables are gone");
    assertThat(Folders.names(dir)).hasSize(2);
  }

  /** Some events are in a snapshot alone, some in the tables, some in write-ahead files. */
  private void write(boolean crash, int count) {
    try (TestNode node = new TestNode(dir.resolve("good"), Disk.real(), SETTINGS)) {
      add(add(node.diary("a"), 3).snapshot().deleteEvents(3), 3);
    }
    try (TestNode node = new TestNode(dir.resolve("good"), Disk.real(), SETTINGS)) {
      add(node.diary("a"), count);
      if (crash) {
        node.crash();
      }
    }
  }

  private Diary add(Diary diary, int count) {
    for (int i = 0; i < count; i++) {
      String event = events.size() + "x".repeat(16_000);
      events.add(event);
      diary.add(event);
    }
    return diary;
  }

  private void harmEach(String title) throws Exception {
    Path copy = dir.resolve("copy");
    settingsOfCopy =
        JournalSettings.from(TestNode.config(copy, SETTINGS).getConfig("troupe.journal"));
    Folders.copy(dir.resolve("good"), copy);
    stored = readCopy();
    assertThat(stored.size()).as("events behind the snapshot").isEqualTo(events.size() - 3);
    StringBuilder table =
        new StringBuilder("| file | harm | three starts |\n| --- | --- | --- |\n");
    for (Path name : Folders.names(dir.resolve("good"))) {
      boolean folder = Files.isDirectory(dir.resolve("good").resolve(name));
      for (Harm harm : folder ? List.of(Harm.REMOVED) : List.of(Harm.values())) {
        table.append("| %s | %s | %s |\n".formatted(name, harm, judge(name, harm)));
      }
    }
    Files.writeString(Path.of("target", "every-file-" + title + ".md"), table);
    assertThat(table).contains("CURRENT | REMOVED | refused", "LOG | CUT | " + ALL_DATA);
  }

  private String judge(Path name, Harm harm) throws IOException {
    Path copy = dir.resolve("copy");
    Folders.delete(copy);
    Folders.copy(dir.resolve("good"), copy);
    harm(copy.resolve(name), harm);
    // A snapshot is one actor's: the node starts, and that actor does not.
    boolean ofActor = name.startsWith("snapshots");
    Path untouched = ofActor ? copy.resolve("snapshots") : copy;
    Supplier<String> open = () -> ofActor ? start(copy) : openStore(copy);
    Map<Path, ByteBuffer> found = Folders.content(untouched);
    String outcome = open.get();
    String what = name + " " + harm + ": " + outcome;
    assertThat(List.of(open.get(), start(copy))).as(what).containsOnly(outcome);
    boolean needless =
        name.getFileName()
            .toString()
            .matches("lock|reserve|IDENTITY|LO.*|OPTIONS.*|.*\\.(log|tmp)");
    assertThat(outcome.equals(ALL_DATA)).as(what).isEqualTo(needless);
    if (!needless) {
      assertThat(Folders.content(untouched)).as(what).isEqualTo(found);
      String named = name.getFileName().toString().replaceAll("(MANIFEST).*", "$1");
      assertThat(outcome).as(what).containsAnyOf(named, "there is no write-ahead file");
      Folders.delete(copy.resolve(name));
      Folders.copy(dir.resolve("good").resolve(name), copy.resolve(name));
      assertThat(open.get()).as("with the file put back, " + what).isEqualTo(ALL_DATA);
    }
    return outcome;
  }

  private static void harm(Path file, Harm harm) throws IOException {
    byte[] bytes = harm == Harm.REMOVED ? null : Files.readAllBytes(file);
    switch (harm) {
      case REMOVED -> Folders.delete(file);
      case EMPTIED -> Files.write(file, new byte[0]);
      case CUT -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
      case DOUBLED -> Files.write(file, bytes, StandardOpenOption.APPEND);
    }
  }

  private String start(Path folder) {
    try (TestNode node = new TestNode(folder, Disk.real(), SETTINGS)) {
      assertThat(node.diary("a").recovered().equals(events)).as("all events are there").isTrue();
      return ALL_DATA;
    } catch (DamagedJournalException refused) {
      return outcome(folder, refused);
    }
  }

  /** What a node does with its folder, without the ActorSystem around it. */
  private String openStore(Path copy) {
    try {
      assertThat(readCopy().equals(stored)).as("all events are there").isTrue();
      return ALL_DATA;
    } catch (DamagedJournalException refused) {
      return outcome(copy, refused);
    }
  }

  private List<String> readCopy() {
    try (EventStore store = EventStore.open(settingsOfCopy, Disk.real())) {
      return store.read("a", 1, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE).stream()
          .map(it -> it.sequence() + "=" + new String(it.bytes(), StandardCharsets.ISO_8859_1))
          .toList();
    }
  }

  private static String outcome(Path folder, DamagedJournalException refused) {
    return "refused, untouched: "
        + refused.getMessage().replace(folder + "/", "").replace('\n', ' ');
  }
}
