package dev.troupe.journal.budget;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;

/** Adds up the files of folders that change meanwhile. */
final class FolderSize extends SimpleFileVisitor<Path> {
  /** Checkpoints are hard links, and one folder may lie within another. */
  private final Set<Object> seen = new HashSet<>();

  private long bytes;

  private FolderSize() {}

  static long of(Path... folders) {
    FolderSize size = new FolderSize();
    for (Path folder : folders) {
      try {
        Files.walkFileTree(folder.resolve("."), size); // The dot follows a link to the folder.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return size.bytes;
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    if (attributes.fileKey() == null || seen.add(attributes.fileKey())) {
      bytes += attributes.size();
    }
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException gone) {
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult postVisitDirectory(Path folder, IOException gone) {
    return FileVisitResult.CONTINUE;
  }
}
