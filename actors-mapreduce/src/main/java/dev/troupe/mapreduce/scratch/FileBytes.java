package dev.troupe.mapreduce.scratch;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.function.IOConsumer;

/** Adds up files that change meanwhile. One with several names or readers counts once. */
public final class FileBytes {
  /** A short file takes a block too. */
  private static final int BLOCK = 4 << 10;

  private final Set<Object> seen = new HashSet<>();
  private long sum;

  public long sum() {
    return sum;
  }

  /** Adds all files below a folder, and follows no link. */
  public FileBytes addFolder(Path folder) {
    Deque<Path> folders = new ArrayDeque<>(List.of(folder));
    while (!folders.isEmpty()) {
      forEachIn(
          folders.pop(),
          path -> {
            var file =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            add(file);
            if (file.isDirectory()) {
              folders.push(path);
            }
          });
    }
    return this;
  }

  /** Adds the open files without a name that a process has on this folder's disk, on Linux. */
  public void addUnlinked(long pid, Path folder) {
    forEachIn(
        Path.of("/proc", Long.toString(pid), "fd"),
        open -> {
          if (Files.getAttribute(open, "unix:nlink").equals(0)
              && device(open).equals(device(folder))) {
            add(Files.readAttributes(open, BasicFileAttributes.class));
          }
        });
  }

  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  private void add(BasicFileAttributes file) {
    if (file.size() <= BLOCK || file.fileKey() == null || seen.add(file.fileKey())) {
      sum += Math.max(BLOCK, file.size());
    }
  }

  private static void forEachIn(Path folder, IOConsumer<Path> visit) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        try {
          visit.accept(file);
        } catch (IOException deleted) {
          // It takes no space any more.
        }
      }
    } catch (IOException | DirectoryIteratorException deleted) {
      // Nor does a deleted folder.
    }
  }
}
