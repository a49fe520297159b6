package dev.troupe.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.Screen;
import dev.troupe.app.backup.Entry.Kind;
import dev.troupe.app.backup.FileService.Found;
import dev.troupe.app.backup.Pieces.Piece;
import dev.troupe.app.backup.services.GfsBackup;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a file system whose reads, or whose backup's disk, fail. */
class FileSaveTest {
  @TempDir Path folder;
  private final StringWriter said = new StringWriter();
  private final Screen screen = new Screen(new PrintWriter(said), false, Duration.ofHours(1));

  private record Snapshot(List<Found> files, List<String> moved) implements FileService {
    @Override
    public void takeSnapshot(String name) {}

    @Override
    public void walk(Visitor visitor) throws IOException {
      for (Found file : files) {
        visitor.visit(file.entry().path(), () -> Optional.of(file));
      }
    }

    @Override
    public void deleteSnapshot(String name) {}

    @Override
    public boolean exists(String path) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void create(Entry entry, Pieces pieces) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void finishFolder(Entry entry) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private static Entry entry(String path, Kind kind, String target, String... pieces) {
    String time = Instant.EPOCH.toString();
    return new Entry(
        path, kind, 1, time, time, -1, "", "", 1, 1, target, List.of(pieces), null, null);
  }

  private static Found file(String path, GzipFile.Content content) {
    Piece piece = new Piece(Pieces.name(path), 1, false, content);
    return new Found(entry(path, Kind.FILE, null, piece.name()), List.of(piece));
  }

  private FileList list() {
    return new FileList(folder.resolve("files.json.gz"));
  }

  private Pieces pieces() {
    return new Pieces(folder.resolve("pieces"));
  }

  private Report save(Found... files) throws IOException {
    return new FileSave(list(), pieces(), screen)
        .from(new Snapshot(List.of(files), List.of()), "name");
  }

  private Report check(String path) {
    return new FileCheck(pieces(), screen).of(new SelectedFiles(list(), new Selection(path, path)));
  }

  @Test
  void aLostChunkCostsOnlyItsFile() throws IOException {
    Found lost =
        file(
            "/lost",
            out -> {
              throw new GfsException(Refusal.DAMAGED, "/lost", "no replica");
            });
    Found link = new Found(entry("/link", Kind.HARD_LINK, "/lost"), List.of());
    assertThat(save(lost, link, file("/sound", out -> out.write(1))).lacking()).isEqualTo(2);
    assertThat(said.toString()).contains("not saved: /lost", "no replica", "not saved: /link");
    assertThat(list().find(any -> true)).extracting(Entry::path).containsExactly("/sound");
    assertThat(check("/").lacking()).isEqualTo(2);
    assertThat(check("/sound").lacking()).isZero();
  }

  @Test
  void aSoundPieceOfAnotherLengthIsDamage() throws IOException {
    save(file("/a", out -> out.write(1)));
    GzipFile.write(pieces().file(Pieces.name("/a")), false, out -> out.write(new byte[2]));

    assertThatThrownBy(() -> check("/")).hasMessageContaining("1 of its pieces");
    assertThat(said.toString()).contains("a piece of /a: it has 2 bytes in place of 1");
  }

  @Test
  void aFileThatHasMovedCountsAsLacking() throws IOException {
    FileService live = new Snapshot(List.of(), List.of("/moved"));
    assertThat(new FileSave(list(), pieces(), screen).from(live, "name").lacking()).isOne();
    assertThat(said.toString()).contains("not saved: /moved");
  }

  @Test
  void aFullDiskLeavesNoList() {
    Found large =
        file(
            "/large",
            out -> {
              throw new IOException("No space left on device");
            });
    assertThatThrownBy(() -> save(large)).hasMessageContaining("No space");
    assertThat(folder.toFile().list()).containsExactly("pieces");
  }

  @Test
  void recordsOfAnotherVersionAreAnotherPieceAndPlainPiecesKeepTheirNames() {
    FileChunk chunk = new FileChunk(0, 0, 7, List.of(), "a1", 0);
    assertThat(GfsBackup.pieceName(chunk, List.of(1L)))
        .isNotEqualTo(GfsBackup.pieceName(chunk, List.of(2L)));
    assertThat(GfsBackup.pieceName(chunk, List.of())).isEqualTo(Pieces.name("a1 7"));
  }

  @Test
  void twoFilesOfOnePackAreTwoPieces() {
    assertThat(GfsBackup.pieceName(new FileChunk(0, 0, 7, List.of(), "a1", 7), List.of()))
        .isNotEqualTo(GfsBackup.pieceName(new FileChunk(0, 0, 7, List.of(), "a1", 0), List.of()));
  }

  @Test
  void onlyPiecesAreDeleted() throws IOException {
    save(file("/a", out -> out.write(1)));
    Path piece = pieces().file(Pieces.name("/a"));
    Files.writeString(Path.of(piece + ".part"), "of a killed backup");
    Files.writeString(piece.resolveSibling("notes.txt"), "of the operator");
    pieces().keepOnly(new long[0]);
    assertThat(piece.getParent().toFile().list()).containsExactly("notes.txt");
  }

  @Test
  @Tag("slow")
  void snapshotsOfMoreFilesThanOnePassHoldsAreAllFound() throws IOException {
    int files = 25_100;
    list()
        .write(
            Instant.EPOCH,
            entries -> {
              for (int i = 0; i < files; i++) {
                String piece = Pieces.name("chunk " + i);
                entries.take(
                    List.of(
                        entry("/a/" + i, Kind.FILE, "2", piece),
                        entry("/live/" + i, Kind.FILE, "1", piece)));
              }
            });
    List<List<List<Entry>>> passes = new ArrayList<>();
    new SharedFiles(new SelectedFiles(list(), Selection.ALL)).read(passes::add);
    assertThat(passes.size()).isEqualTo(2);
    assertThat(
            passes.stream()
                .flatMap(List::stream)
                .filter(it -> it.size() == 2 && it.get(0).path().startsWith("/live"))
                .count())
        .isEqualTo(files);
  }
}
