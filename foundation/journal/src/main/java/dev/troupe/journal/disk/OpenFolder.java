package dev.troupe.journal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/** Closes a folder of data that every account may enter. Its group is the operator's choice. */
public final class OpenFolder {
  private static final String MODE = "unix:mode";
  private static final int ALL_BUT_OTHERS = 07770;

  /** Marks a folder such as /tmp, which root must not close to all other programs. */
  private static final int STICKY = 01000;

  private OpenFolder() {}

  /** False for a missing folder, and on a file system without permissions. */
  public static boolean isOpen(Path folder) {
    try {
      for (Path at = folder.toRealPath(); at != null; at = at.getParent()) {
        if (!Files.getPosixFilePermissions(at).contains(PosixFilePermission.OTHERS_EXECUTE)) {
          return false;
        }
      }
      return Files.isDirectory(folder);
    } catch (IOException | UnsupportedOperationException unknown) {
      return false;
    }
  }

  /** Takes the rights of other accounts away, if the folder is open. */
  public static void close(Path folder) throws IOException {
    if (!isOpen(folder)) {
      return;
    }
    String remedy =
        "every account of this machine could read the data in %s; close it with chmod o-rwx, or name a folder below it"
            .formatted(folder);
    int mode = (Integer) Files.getAttribute(folder, MODE);
    if ((mode & STICKY) != 0) {
      throw new IOException(remedy);
    }
    try {
      Files.setAttribute(folder, MODE, mode & ALL_BUT_OTHERS);
    } catch (IOException notOurs) {
      throw new IOException(remedy, notOurs);
    }
  }
}
