package dev.troupe.cluster;

import dev.troupe.journal.Disk;
import dev.troupe.journal.disk.OpenFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.apache.pekko.annotation.InternalApi;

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

  /** A folder below a node's own. If that is open to all, it is made and closed at once. */
  static Path below(Path data, String name) {
    Path folder = data.resolve(name);
    try {
      if (OpenFolder.isOpen(data)) {
        OpenFolder.close(create(folder));
      }
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
