package dev.troupe.frangipani.rescue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RescueFolderTest {
  @TempDir Path parent;
  private final List<String> log = new ArrayList<>();
  private final List<SavedLoss> losses = new ArrayList<>();

  private static LostChange file(long offset, String text, long size, String... names) {
    var pages = new TreeMap<>(Map.of(offset, text.getBytes(UTF_8)));
    Instant at = Instant.EPOCH;
    FileStatus status =
        new FileStatus(1, 1, FileKind.FILE, 1, size, 04750, 0, 0, at, at, at, at, 0, size);
    Map<String, ByteString> xattrs =
        Map.of("user.tag", ByteString.fromString("red"), "trusted.t", ByteString.emptyByteString());
    return new LostChange(
        List.of(names),
        "its new bytes",
        Optional.of(new LostChange.Copy(status, xattrs, pages, offset == 0)));
  }

  @Test
  void eachPathIsLoggedAndSavedAndTheNoticeEndsWithTheFolder() throws IOException {
    Rescue rescue = new RescueFolder(Runnable::run, parent.toString(), log::add, losses::add);
    rescue.onReclaimed(
        0,
        List.of(
            file(0, "whole", 5, "d", "f"),
            file(0, "same name", 9, "d", "f"),
            file(2, "part", 7, "part"),
            file(0, "up", 2, "..", "..", "up"),
            new LostChange(List.of("gone"), "its deletion", Optional.empty())));

    Path saved;
    try (Stream<Path> folders = Files.list(parent)) {
      saved = folders.findAny().orElseThrow();
    }
    assertThat(saved.resolve("files/d/f")).hasContent("whole");
    assertThat(saved.resolve("file-1")).hasContent("same name");
    assertThat(saved.resolve("files/part")).hasContent("\0\0part\0");
    assertThat(saved.resolve("file-3")).hasContent("up");
    assertThat(log)
        .containsAll(Files.readAllLines(saved.resolve("paths.txt")))
        .anyMatch(line -> line.startsWith("/gone: lost its deletion"))
        .anyMatch(line -> line.startsWith("/part:") && line.contains("with zeros"));
    assertThat(rescue.notice()).startsWith("5 changed paths").endsWith(saved.toString());

    Files.move(saved, parent.resolve("dealt with"));
    assertThat(rescue.notice()).isEmpty();
  }

  @Test
  void aCopyHasItsPermissionsAndAttributesOrItsLineNamesThem() throws IOException {
    new RescueFolder(Runnable::run, parent.toString(), log::add, losses::add)
        .onLost(List.of(file(0, "text", 4, "f")));

    Path copy;
    try (Stream<Path> folders = Files.list(parent)) {
      copy = folders.findAny().orElseThrow().resolve("files/f");
    }
    assertThat(Files.getAttribute(copy, "unix:mode")).isEqualTo(0100750);
    assertThat(log.get(0)).contains("without its", "attribute trusted.t");
    if (!log.get(0).contains("attribute user.tag")) { // not every disk has extended attributes
      assertThat((byte[]) Files.getAttribute(copy, "user:tag")).asString(UTF_8).isEqualTo("red");
    }
  }

  @Test
  void everyLossIsCountedUntilItsFolderIsGone() throws IOException {
    List<Runnable> work = new ArrayList<>();
    Rescue rescue = new RescueFolder(work::add, parent.toString(), log::add, losses::add);
    for (int i = 0; i < 6; i++) {
      rescue.onLost(List.of(file(0, "a" + i, 2, "a"), file(0, "b", 1, "b")));
    }
    assertThat(rescue.isSaving()).isTrue();
    work.forEach(Runnable::run);

    assertThat(rescue.isSaving()).isFalse();
    assertThat(rescue.lostPaths()).isEqualTo(12);
    assertThat(rescue.notice()).endsWith("earlier losses there: 2");
    assertThat(Path.of(losses.get(5).paths().get(0).copy())).hasContent("a5");

    Files.move(Path.of(losses.get(0).folder()), parent.resolve("dealt with"));
    work.forEach(Runnable::run);
    assertThat(rescue.lostPaths()).isEqualTo(10);
  }

  @Test
  void withoutAFolderTheLogStillNamesEachPath() throws IOException {
    Path noFolder = Files.createFile(parent.resolve("file"));
    Rescue rescue = new RescueFolder(Runnable::run, noFolder.toString(), log::add, losses::add);
    rescue.onStop(List.of(file(0, "text", 4, "f")));

    assertThat(log).anyMatch(line -> line.startsWith("/f: lost"));
    assertThat(rescue.notice()).contains("saving them has failed");
  }
}
