package dev.troupe.mapreduce.scratch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A short name for a task's temporary folder, through a link among the system's temporary files.
 * Programs put Unix domain sockets there, whose paths have about 100 bytes at most.
 */
public final class ShortPath {
  private static final int LONGEST_PLACE = 32;
  private static final String PREFIX = "troupe-";

  /** Points back to the link, so that a node finds it after a kill. */
  private static final String BACK = "short-path";

  private ShortPath() {}

  /**
   * Links to the folder's parent, because {@code find} and {@code du} do not follow a last link.
   * Returns the folder itself where no link can be made.
   */
  public static Path to(Path folder) {
    Path parent = folder.toAbsolutePath().getParent();
    String name = PREFIX + Long.toString(ThreadLocalRandom.current().nextLong(1L << 46), 36);
    for (String place : List.of(System.getProperty("java.io.tmpdir"), "/tmp")) {
      Path link = Path.of(place, name).toAbsolutePath();
      if (link.getParent().toString().length() <= LONGEST_PLACE && make(link, parent)) {
        return link.resolve(folder.getFileName());
      }
    }
    return folder;
  }

  private static boolean make(Path link, Path parent) {
    try {
      Files.deleteIfExists(parent.resolve(BACK));
      Files.createSymbolicLink(parent.resolve(BACK), link);
      Files.createSymbolicLink(link, parent);
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Deletes the link that {@link #to} has made to this parent, if there is one. */
  public static void unlink(Path parent) {
    Path back = parent.resolve(BACK);
    try {
      if (Files.isSymbolicLink(back)) {
        Path link = Files.readSymbolicLink(back);
        if (Files.isSymbolicLink(link) && Files.isSameFile(link, parent)) {
          Files.delete(link);
        }
      }
    } catch (IOException e) {
      // At worst a link stays, which takes no space.
    }
  }
}
