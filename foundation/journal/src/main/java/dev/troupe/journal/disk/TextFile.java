package dev.troupe.journal.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small files, written so that a reader sees the old text or the new one, never half of it. */
public final class TextFile {
  private TextFile() {}

  /** Replaces a file's text by way of a neighbour that is moved over it, durably. */
  public static void replace(Path file, String text) throws IOException {
    Disk disk = Disk.real();
    Path folder = file.toAbsolutePath().getParent();
    disk.createFolders(folder);
    Path next = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(next, text, UTF_8, CREATE, TRUNCATE_EXISTING, WRITE, DSYNC);
    disk.rename(next, file);
    disk.syncFolder(folder);
  }
}
