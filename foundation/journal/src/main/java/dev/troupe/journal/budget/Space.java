package dev.troupe.journal.budget;

import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One measurement of a file system.
 *
 * @param device equal for all its folders
 */
record Space(Object device, long total, long free, Optional<Inodes> inodes) {

  /** A folder that is not made yet lies where its parent does. A failing disk has no space. */
  static Space of(Disk disk, Path folder) {
    Path there = folder;
    while (there.getParent() != null && !Files.exists(there)) {
      there = there.getParent();
    }
    try {
      return new Space(
          device(there), there.toFile().getTotalSpace(), disk.usableBytes(there), Inodes.of(there));
    } catch (IOException e) {
      return new Space(folder, 0, 0, Optional.empty());
    }
  }

  /** A FileStore needs a mount point, and a chroot may have none. */
  private static Object device(Path path) throws IOException {
    return path.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? Files.getAttribute(path, "unix:dev")
        : path.getRoot();
  }
}
