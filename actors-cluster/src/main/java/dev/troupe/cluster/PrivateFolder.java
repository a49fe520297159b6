package dev.troupe.cluster;

import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * Keeps other accounts out of a folder of data or secrets, where the file system has permissions.
 */
@InternalApi
public final class PrivateFolder {
  private PrivateFolder() {}

  /**
   * Makes a missing folder, durably, for its owner alone. An existing one keeps its permissions.
   */
  public static Path create(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Path parent = folder.toAbsolutePath().getParent();
      Disk.real().createFolders(parent);
      try {
        Files.createDirectories(
            folder,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      } catch (UnsupportedOperationException noPermissions) {
        Files.createDirectories(folder);
      }
      Disk.real().syncFolder(parent);
    }
    return folder;
  }

  /** Logs the remedy if every account may enter the folder. Its group is the operator's choice. */
  public static void warnIfOpen(Path folder) {
    if (isOpen(folder)) {
      LoggerFactory.getLogger(PrivateFolder.class)
          .warn(
              "every account of this machine can read the data in {}: close it with chmod o-rwx",
              folder);
    }
  }

  static boolean isOpen(Path folder) {
    try {
      for (Path at = folder.toRealPath(); at != null; at = at.getParent()) {
        if (!Files.getPosixFilePermissions(at).contains(PosixFilePermission.OTHERS_EXECUTE)) {
          return false;
        }
      }
      return true;
    } catch (IOException | UnsupportedOperationException unknown) {
      return false;
    }
  }
}
