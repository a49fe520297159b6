package dev.troupe.app.disk;

import dev.troupe.journal.disk.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** Small files, written so that a reader sees the old text or the new one, never half of it. */
public final class Disk {

  private Disk() {}

  /** Replaces a file's text by way of a neighbour that is moved over it, durably. */
  public static void replace(Path file, String text) throws IOException {
    TextFile.replace(file, text);
  }

  /** Syncs the parent of each new folder, or a power failure could take it with all its files. */
  public static Path createFolders(Path folder) throws IOException {
    dev.troupe.journal.Disk.real().createFolders(folder);
    return folder;
  }

  /** The file behind any links. Only its folder need exist. */
  public static Path realPath(Path file) throws IOException {
    return Files.exists(file)
        ? file.toRealPath()
        : file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName());
  }

  /** Forces a file's bytes, or a folder's names, to the disk. */
  public static void sync(Path fileOrFolder) throws IOException {
    try (FileChannel channel = FileChannel.open(fileOrFolder)) {
      channel.force(true);
    }
  }

  /** Renames within a folder, at once and durably. */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(from.getParent());
  }

  /** The permissions of a new file or folder, such as {@code rw-------}. */
  public static FileAttribute<?> mode(String text) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
  }

  /** Lists a folder, in no order. The list is empty if there is no such folder. */
  public static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }

  /** The lines of a text file; none if there is no such file. */
  public static List<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  /** True if both are the same file or folder, whatever symbolic links lead there. */
  public static boolean isSame(Path a, Path b) {
    if (a.equals(b)) {
      return true;
    }
    try {
      return Files.isSameFile(a, b);
    } catch (IOException e) {
      return false; // one of them is not there
    }
  }

  /**
   * True if a process holds the lock of a file, as a node does with its {@code node.lock} for as
   * long as it lives. Such a lock ends with its holder, whatever became of the pid file.
   */
  public static boolean isLocked(Path file) {
    if (!Files.exists(file)) {
      return false;
    }
    try (LockFile lock = LockFile.take(file).orElse(null)) {
      return lock == null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The last lines of a text file; none if there is no such file. */
  public static List<String> tail(Path file, int lines) throws IOException {
    if (!Files.isRegularFile(file)) {
      return List.of();
    }
    List<String> all = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    return all.subList(Math.max(0, all.size() - lines), all.size());
  }

  /** Deletes a folder with all that is in it. */
  public static void deleteTree(Path root) throws IOException {
    PathUtils.delete(root);
  }
}
