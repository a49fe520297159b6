package dev.troupe.app.migration;

import dev.troupe.app.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.function.IOBiConsumer;

/**
 * A folder of backups as release 0.3 wrote it: one backup, whose files are at the top. It is read
 * in place, and the next backup makes the first generation of it.
 */
public final class FlatBackup {

  /** The generation that it counts as. */
  public static final int GENERATION = 1;

  private FlatBackup() {}

  /**
   * Gives the files below {@code top} the same names in a generation's draft.
   *
   * @param linker gives a file a further name, durably
   */
  public static void adopt(Path top, List<Path> files, Path draft, IOBiConsumer<Path, Path> linker)
      throws IOException {
    for (Path file : files) {
      linker.accept(file, draft.resolve(top.relativize(file)));
    }
  }

  /**
   * Protects the pieces of all generations: a backup by release 0.3 would delete those that its own
   * list does not name. It fails before that if a folder has the name of that list's draft.
   */
  public static void lockOut(Path list) throws IOException {
    Path draft = Path.of(list + ".part");
    Path note = draft.resolve("README");
    if (!Files.exists(note)) {
      Disk.deleteTree(draft);
      Disk.replace(
          note,
          "This folder stops a Troupe that knows no generations from deleting their pieces.\n");
    }
  }
}
