package dev.troupe.gfs.common;

import java.util.List;

/** The texts of refusals that both the master and its clients know. */
public final class RefusalTexts {

  /** Begins the text of a {@code NO_ROOM} for which no writer should wait. */
  public static final String FULL = "GFS is full: ";

  /** Begins the text of a {@code NO_ROOM} in the same way; the quota's path follows. */
  public static final String BYTE_QUOTA = "quota exceeded: the byte quota of ";

  /** The same for the limit on files and folders. */
  public static final String FILE_QUOTA = "quota exceeded: the file quota of ";

  /** In the text of a {@code BAD_REQUEST} that a file's owner or mode is the cause of. */
  public static final String DENIED = "Permission denied: ";

  public static final String ANOTHER_WRITER = "the file has another writer";

  private RefusalTexts() {}

  /** Whether a {@code NO_ROOM} with this text lasts until somebody makes space. */
  public static boolean isFinal(String text) {
    return text.startsWith(FULL) || text.startsWith(BYTE_QUOTA) || text.startsWith(FILE_QUOTA);
  }

  /** Tells readers and writers of a lost chunk where it was. */
  public static String lost(int chunk, List<String> lastOn) {
    return "chunk " + chunk + " is lost: no running node has a good copy" + lastOn(lastOn);
  }

  public static String lastOn(List<String> nodes) {
    return nodes.isEmpty() ? "" : "; it was last on " + String.join(", ", nodes);
  }
}
