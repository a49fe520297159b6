package dev.troupe.replicated.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.rocks.NativeLibrary;
import dev.troupe.journal.stream.Streams;
import dev.troupe.replicated.Wire;
import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.index.Annex.StreamUpdate;
import dev.troupe.replicated.index.FeedPage;
import dev.troupe.replicated.index.Generation;
import dev.troupe.replicated.index.Listing;
import dev.troupe.replicated.machine.GroupMachine;
import dev.troupe.replicated.machine.RocksStore;
import dev.troupe.replicated.protocol.GroupMessage.Append;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.Entries;
import dev.troupe.replicated.protocol.GroupMessage.Found;
import dev.troupe.replicated.protocol.GroupMessage.ListStreams;
import dev.troupe.replicated.protocol.GroupMessage.ReadFeed;
import dev.troupe.replicated.protocol.GroupMessage.ReadGeneration;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import dev.troupe.replicated.protocol.GroupMessage.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Annexes on the real store, with writes that come twice and late. */
class AnnexTest {
  private static final String ID = "type|id";

  @TempDir Path folder;
  private RocksStore store;
  private GroupMachine machine;
  private long time = 1_000;

  @BeforeEach
  void open() throws IOException {
    NativeLibrary.load(folder);
    store = new RocksStore(Files.createDirectory(folder.resolve("store")));
    machine = new GroupMachine(store);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private GroupMessage run(GroupMessage command) {
    return Wire.read(GroupMessage.class, machine.apply(1, time, Wire.bytes(command)));
  }

  private <T> T ask(Class<T> type, GroupMessage query) {
    return type.cast(Wire.read(Found.class, machine.query(Wire.bytes(query))).answer());
  }

  private static Append write(String id, String writer, long sequence, Annex annex) {
    byte[] event = (" ".repeat(20) + writer).getBytes(UTF_8);
    return new Append(
        writer,
        List.of(
            new Entries(Streams.events(id), sequence, 0, List.of(event)),
            new Entries(Streams.annex(), 0, 0, List.of(Wire.bytes(annex)))));
  }

  private static Annex update(long generation, boolean erases) {
    return new Annex(
        new StreamUpdate(generation, 0, erases ? null : new byte[1]),
        List.of(),
        List.of(new Annex.Entry("feed", new byte[1])));
  }

  private Append first(String id, String writer) {
    return write(
        id, writer, 1, update(ask(Generation.class, new ReadGeneration(id)).number(), false));
  }

  private int rows() {
    machine.flush();
    List<byte[]> keys = new ArrayList<>();
    store.scan(new byte[0], new byte[] {-1}, (key, value) -> keys.add(key));
    return keys.size();
  }

  @Test
  void aRepeatedWriteTakesEffectOnceAndNeverInALaterStream() {
    Append begin = first(ID, "old");
    Append erase = write(ID, "old", 2, update(1, true));
    assertThat(Stream.of(begin, begin, erase).map(this::run)).containsOnly(new Done());

    assertThat(Stream.of(erase, begin).map(this::run)).hasOnlyElementsOfType(Refused.class);
    assertThat(run(first(ID, "new"))).isEqualTo(new Done());
    assertThat(run(erase)).isInstanceOf(Refused.class);
    assertThat(ask(FeedPage.class, new ReadFeed("feed", 0)).items()).hasSize(3);
  }

  @Test
  void anErasedStreamAndWhatHasExpiredLeaveOnlyACounterAndTheFeedsHead() {
    run(first(ID, "one"));
    run(
        write(
            ID,
            "another",
            2,
            new Annex(
                new StreamUpdate(1, 0, null),
                List.of(new Annex.Row("key", new byte[1], 500)),
                List.of())));
    time += 500;
    run(new Sweep(500, 1_000));
    assertThat(rows()).isEqualTo(5);

    time++;
    run(new Sweep(500, 1_000));

    assertThat(rows()).isEqualTo(2);
    machine = new GroupMachine(store);
    FeedPage page = ask(FeedPage.class, new ReadFeed("feed", 0));
    assertThat(page)
        .isEqualTo(new FeedPage(page.base(), page.base() + 1, page.base() + 1, List.of()));
  }

  @Test
  void thePagesOfAPrefixHaveEachOfItsStreamsOnce() {
    Random random = new Random(1);
    Set<String> ids = new HashSet<>();
    while (ids.size() < 300) {
      StringBuilder id = new StringBuilder(List.of("t|", "t|", "tt|", "s|").get(random.nextInt(4)));
      random.ints(random.nextInt(1, 7), 0, 4).forEach(letter -> id.append("a|é座".charAt(letter)));
      if (ids.add(id.toString())) {
        run(first(id.toString(), "writer"));
      }
    }
    List<String> listed = new ArrayList<>();
    Listing page;
    do {
      page =
          ask(
              Listing.class,
              new ListStreams(
                  "t|",
                  listed.isEmpty() ? "t|" : listed.get(listed.size() - 1),
                  20,
                  random.nextInt(1, 9)));
      page.items().forEach(item -> listed.add(item.key()));
    } while (page.more());

    assertThat(listed)
        .containsExactlyInAnyOrderElementsOf(
            ids.stream().filter(id -> id.startsWith("t|")).toList());
  }
}
