package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.journal.snapshot.Snapshot;
import dev.troupe.journal.snapshot.SnapshotFolder;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.stream.EventBytes;
import dev.troupe.journal.stream.Operation;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fails each operation of the disk once, while batches of several segments are under way. */
@Order(1)
class EveryOperationTest {
  private static final int EVENTS = 7;
  private static final List<String> IDS = List.of("a", "b");

  @TempDir Path dir;
  private final AtomicInteger untilFailure = new AtomicInteger();

  @ParameterizedTest
  @CsvSource({
    "create, No space left on device",
    "create, Input/output error",
    "write, No space left on device",
    "write, Input/output error",
    "sync, Input/output error",
    "syncFolder, Input/output error",
    "rename, Input/output error"
  })
  @Tag("slow")
  void whatIsStoredIsABeginningOfEachBatch(String operation, String error) throws Exception {
    int nth = 0;
    do {
      untilFailure.set(++nth);
      play(failing(Disk.class, Disk.real(), operation, error), operation + " " + nth);
    } while (untilFailure.get() <= 0);
    assertThat(nth).as("operations that were failed").isGreaterThan(4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"createFolders", "create", "write", "sync", "rename", "syncFolder", "delete"})
  void aSaveThatFailsLeavesTheOldSnapshotOrTheNew(String operation) throws IOException {
    SnapshotFolder folder =
        new SnapshotFolder(failing(Disk.class, Disk.real(), operation, "broken"), dir);
    int nth = 0;
    for (boolean saved = false; !saved; ) {
      String id = "a" + ++nth;
      folder.save(new Snapshot(id, 1, 1, new byte[0], 4, "", payload(id, 1)));
      untilFailure.set(nth);
      saved =
          catchThrowable(
                  () -> folder.save(new Snapshot(id, 1, 2, new byte[0], 4, "", payload(id, 2))))
              == null;
      Snapshot found = folder.load(id, folder.list(id).get(0));
      assertThat(found.bytes()).isEqualTo(payload(id, saved ? 2 : found.timestamp()));
    }
    assertThat(nth).isGreaterThan(1);
  }

  private void play(Disk disk, String what) throws Exception {
    Path folder = dir.resolve("journal");
    Folders.delete(folder);
    Set<String> acknowledged = new HashSet<>();
    try {
      EventStore store = EventStore.open(TestStores.settings(folder), disk);
      CompletableFuture<?>[] batches =
          IDS.stream()
              .map(
                  id ->
                      store
                          .write(batch(id, 1))
                          .handle((done, failure) -> failure == null ? id : ""))
              .toArray(CompletableFuture[]::new);
      Stream.of(batches).forEach(batch -> acknowledged.add((String) TestStores.await(batch)));
      Await.until(
          what + ": it serves again",
          () -> store.highest("a").handle((found, why) -> why == null).get());
      store.abandon();
    } catch (JournalUnavailableException | JournalFullException notOpened) {
      assertThat(untilFailure.get()).as(what).isNotPositive();
    }
    EventStore again = TestStores.open(folder);
    for (String id : IDS) {
      long highest = TestStores.await(again.highest(id));
      assertThat(highest)
          .as(what)
          .isBetween(acknowledged.contains(id) ? EVENTS : 0L, (long) EVENTS);
      assertThat(again.read(id, 1, EVENTS, EVENTS, Long.MAX_VALUE))
          .as(what)
          .allMatch(event -> Arrays.equals(event.bytes(), payload(id, event.sequence())))
          .hasSize((int) highest);
      TestStores.write(again, id, highest + 1, "goes on");
    }
    again.abandon();
  }

  private static List<Operation.Write> batch(String id, long first) {
    return LongStream.rangeClosed(first, EVENTS)
        .mapToObj(n -> Operation.Write.of(id, n, List.of(EventBytes.of(payload(id, n)))))
        .toList();
  }

  /** A small one fits where the large one before it has found no room. */
  private static byte[] payload(String id, long sequence) {
    return (id + sequence).repeat(sequence % 2 == 0 ? 70_000 : 10).getBytes(StandardCharsets.UTF_8);
  }

  private <T> T failing(Class<T> type, T real, String operation, String error) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, args) -> {
              if (method.getName().equals(operation) && untilFailure.decrementAndGet() == 0) {
                throw new IOException(error);
              }
              try {
                Object result = method.invoke(real, args);
                return result instanceof Disk.DiskFile file
                    ? failing(Disk.DiskFile.class, file, operation, error)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
