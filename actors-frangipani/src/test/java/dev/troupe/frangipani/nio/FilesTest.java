package dev.troupe.frangipani.nio;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FilesTest extends TwoWorkstations {
  @Test
  void aListingFollowsItsDirectoryAndEndsWithIt() throws IOException {
    Path many = Files.createDirectory(here.resolve("many"));
    for (int i = 0; i < 1200; i++) {
      Files.createFile(many.resolve("f" + i));
    }
    try (DirectoryStream<Path> whole = Files.newDirectoryStream(many);
        DirectoryStream<Path> cutShort = Files.newDirectoryStream(many)) {
      Files.move(there.resolve("many"), there.resolve("moved"));
      Files.createDirectory(many);
      assertThat(namesOf(whole)).hasSize(1200).doesNotHaveDuplicates();
      for (int i = 0; i < 1200; i++) {
        Files.delete(here.resolve("moved/f" + i));
      }
      Files.delete(here.resolve("moved"));
      Path reused = Files.createDirectory(here.resolve("reused"));
      for (int i = 0; i < 100; i++) {
        Files.createFile(reused.resolve("other" + i));
      }
      assertThat(namesOf(cutShort)).hasSizeLessThan(1200).allMatch(name -> name.startsWith("f"));
    }
  }

  private static List<String> namesOf(DirectoryStream<Path> entries) {
    List<String> names = new ArrayList<>();
    entries.forEach(entry -> names.add(entry.getFileName().toString()));
    return names;
  }

  @Test
  void aNameHasUpTo255BytesOfAnyText() throws IOException {
    for (String name : List.of("x".repeat(255), "語".repeat(85), "🌺 a+b%20?#", "é", "e\u0301")) {
      Path file = Files.writeString(here.resolve(name), name, CREATE_NEW);
      assertThat(Path.of(file.toUri())).isEqualTo(file);
      assertThat(Files.readString(there.resolve(name))).isEqualTo(name);
      assertThat(tree(there)).containsKey(name);
    }
    for (String name : List.of("x".repeat(256), "語".repeat(85) + "x")) {
      assertThatThrownBy(() -> Files.createFile(here.resolve(name)))
          .isInstanceOf(FileSystemException.class)
          .hasMessageContaining("name too long");
    }
    assertThatThrownBy(() -> here.resolve("a\0")).isInstanceOf(InvalidPathException.class);
  }

  @Test
  void aListingGoesOverSeveralPages() throws IOException {
    fillAndList(2000);
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(here, "file-*")) {
      for (Path entry : entries) {
        Files.delete(entry);
      }
    }
    assertThat(there).isEmptyDirectory();
  }

  @Test
  @Tag("soak")
  void aDirectoryTakesAHundredThousandFiles() throws IOException {
    fillAndList(100_000);
    Files.move(there.resolve("file-54321"), there.resolve("moved"));
    assertThat(here.resolve("file-54321")).doesNotExist();
    assertThat(here.resolve("moved")).isEmptyFile();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(there)) {
      for (Path entry : entries) {
        Files.delete(entry);
      }
    }
    assertThat(here).isEmptyDirectory();
  }

  private void fillAndList(int count) throws IOException {
    List<String> names = IntStream.range(0, count).mapToObj(i -> "file-" + i).sorted().toList();
    for (String name : names) {
      Files.createFile(here.resolve(name));
    }
    assertThat(FrangipaniPath.from(here).call(client -> client.list(here.toString(), 0)).next())
        .isPresent();
    try (Stream<Path> entries = Files.list(there)) {
      assertThat(entries.map(entry -> entry.getFileName().toString()).sorted().toList())
          .isEqualTo(names);
    }
  }

  @Test
  void attributesAreKeptCopiedAndObeyed() throws IOException {
    Path file = Files.writeString(here.resolve("file"), "text");
    FileTime time = FileTime.from(Instant.parse("2001-02-03T04:05:06.789Z"));
    Files.setLastModifiedTime(file, time);
    Files.setOwner(
        file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("1000"));
    Files.setAttribute(file, "unix:gid", 7);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r-xrw---x"));
    Path copy = Files.copy(file, there.resolve("copy"), COPY_ATTRIBUTES);
    assertThat(Files.readAttributes(copy, "unix:*"))
        .containsAllEntriesOf(
            Map.of("mode", 0100561, "uid", 1000, "gid", 7, "lastModifiedTime", time, "size", 4L));
    assertThat(Files.isExecutable(copy)).isTrue();
    assertThat(Files.isWritable(copy)).isFalse();
    assertThatThrownBy(() -> Files.writeString(copy, "")).isInstanceOf(AccessDeniedException.class);
    assertThatThrownBy(() -> Files.getAttribute(copy, "mode"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(Files.getFileStore(copy).getUsableSpace()).isPositive();
  }

  @Test
  void aMoveBetweenMountsLosesNothing() throws IOException {
    Path file = Files.writeString(here.resolve("file"), "text");
    Files.move(file, there.resolve("file"), REPLACE_EXISTING);
    Path moved = Files.writeString(there.resolve("moved"), "old");
    assertThatThrownBy(() -> Files.move(file, moved, ATOMIC_MOVE))
        .isInstanceOf(AtomicMoveNotSupportedException.class);
    Files.move(file, moved, REPLACE_EXISTING);
    assertThat(Files.move(moved, local.resolve("file"))).hasContent("text");
    assertThat(here).isEmptyDirectory();
  }

  @Test
  void aWatcherSeesWhatAnotherWorkstationDoes() throws Exception {
    Files.createFile(there.resolve("old"));
    WatchService watcher = here.getFileSystem().newWatchService();
    try (watcher) {
      WatchKey key = here.register(watcher, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
      Files.writeString(there.resolve("old"), "more", APPEND);
      Files.createFile(there.resolve("new"));
      assertThat(twoEvents(watcher))
          .containsExactlyInAnyOrder("ENTRY_MODIFY old", "ENTRY_CREATE new");
      Files.move(there, there.resolveSibling(there + "-gone"));
      assertThat(twoEvents(watcher))
          .containsExactlyInAnyOrder("ENTRY_DELETE old", "ENTRY_DELETE new");
      while (key.isValid()) { // a look that the move overtook sees only the entries go
        assertThat(watcher.take().pollEvents()).isEmpty();
        key.reset();
      }
    }
    assertThatThrownBy(watcher::take).isInstanceOf(ClosedWatchServiceException.class);
  }

  private static List<String> twoEvents(WatchService watcher) throws InterruptedException {
    List<String> events = new ArrayList<>();
    while (events.size() < 2) {
      WatchKey key = watcher.take();
      key.pollEvents().forEach(event -> events.add(event.kind() + " " + event.context()));
      key.reset();
    }
    return events;
  }
}
