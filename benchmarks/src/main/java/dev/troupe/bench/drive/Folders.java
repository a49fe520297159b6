package dev.troupe.bench.drive;

import dev.troupe.app.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Folders that are there for one turn. */
public final class Folders {

  private Folders() {}

  /** Makes it anew. */
  public static void empty(Path folder) throws IOException {
    delete(folder);
    Files.createDirectories(folder);
  }

  /** Deletes it with all that is in it, if it is there. */
  public static void delete(Path folder) throws IOException {
    Disk.deleteTree(folder);
  }
}
