package dev.troupe.frangipani.petal.store;

import static dev.troupe.frangipani.petal.store.Folders.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.petal.FolderStore;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Harms each file of a server's folder in turn, and opens it three times. The table of what
 * happened is left in {@code target/every-file-*.md}.
 */
@Tag("slow")
class EveryFileTest {
  private static final String ALL_DATA = "all data";

  private enum Harm {
    REMOVED,
    EMPTIED,
    CUT,
    /** A link to a folder in the file's place fails each read, also for root. */
    UNREADABLE
  }

  @TempDir Path dir;
  private final List<Version> written = new ArrayList<>();
  private long disk;

  @Test
  void afterACrash() throws IOException {
    write(true);
    harmEach("after-a-crash");
  }

  @Test
  void afterAnOrderlyEnd() throws IOException {
    write(false);
    harmEach("after-an-orderly-end");
  }

  /** Some blocks are in tables; others, and later versions of some, are in the log alone. */
  private void write(boolean crash) throws IOException {
    Path live = dir.resolve(crash ? "live" : "good");
    for (int incarnation = 0; incarnation < 3; incarnation++) {
      try (FolderStore store = FolderStore.open(live)) {
        disk = store.disk();
        for (int i = 0; i < 6; i++) {
          Version next =
              version(4L * incarnation + i, written.size() + 1, i % 2 == 0 ? 20_000 : 500);
          written.add(next);
          store.write(List.of(next));
        }
        if (crash && incarnation == 2) {
          Folders.copy(live, dir.resolve("good"));
        }
      }
    }
  }

  private void harmEach(String title) throws IOException {
    StringBuilder table =
        new StringBuilder("| file | harm | three starts |\n| --- | --- | --- |\n");
    for (Path name : Folders.names(dir.resolve("good"))) {
      boolean folder = Files.isDirectory(dir.resolve("good").resolve(name));
      for (Harm harm : folder ? List.of(Harm.REMOVED) : List.of(Harm.values())) {
        table.append("| %s | %s | %s |\n".formatted(name, harm, judge(name, harm)));
      }
    }
    Files.writeString(Path.of("target", "every-file-" + title + ".md"), table);
    assertThat(table).contains(".log | CUT | refused", ".sst | CUT | refused", "label | CUT | all");
  }

  private String judge(Path name, Harm harm) throws IOException {
    Path copy = dir.resolve("copy");
    Folders.copy(dir.resolve("good"), copy);
    harm(copy.resolve(name), harm);
    Map<Path, ByteBuffer> found = Folders.content(copy);
    String outcome = start(copy);
    String what = name + " " + harm + ": " + outcome;
    assertThat(List.of(start(copy), start(copy))).as(what).containsOnly(outcome);
    String file = name.getFileName().toString();
    boolean needless = file.matches("label|IDENTITY|LO.*|OPTIONS.*");
    boolean inTheWay = harm == Harm.UNREADABLE && file.matches("IDENTITY|LOCK");
    assertThat(outcome.equals(ALL_DATA)).as(what).isEqualTo(needless && !inTheWay);
    if (!needless) {
      assertThat(Folders.content(copy).equals(found)).as("untouched, " + what).isTrue();
    }
    if (!outcome.equals(ALL_DATA)) {
      assertThat(outcome).contains(file.replaceAll("\\d+\\.log", ".log").replaceAll("-\\d+", ""));
      Folders.copy(dir.resolve("good").resolve(name), copy.resolve(name));
      assertThat(start(copy)).as("with the file put back, " + what).isEqualTo(ALL_DATA);
    }
    return outcome;
  }

  private void harm(Path file, Harm harm) throws IOException {
    byte[] bytes = harm == Harm.CUT ? Files.readAllBytes(file) : new byte[0];
    Folders.delete(file);
    switch (harm) {
      case REMOVED -> {}
      case EMPTIED, CUT -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
      case UNREADABLE ->
          Files.createSymbolicLink(file, Files.createDirectories(dir.resolve("no-file")));
    }
  }

  private String start(Path folder) {
    try (FolderStore store = FolderStore.open(folder)) {
      assertThat(store.disk()).isEqualTo(disk);
      assertThat(Folders.blocks(store)).isEqualTo(Folders.blocks(written));
      return ALL_DATA;
    } catch (IOException refused) {
      return "refused: "
          + refused
              .getMessage()
              .replace(folder + "/", "")
              .replace(folder + ": ", "")
              .replace('\n', ' ')
              .replaceAll("\\. Nothing in the folder.*", "");
    }
  }
}
