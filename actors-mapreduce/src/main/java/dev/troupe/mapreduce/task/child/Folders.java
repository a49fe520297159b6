package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.scratch.ShortPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Folders in which a task may have left anything. */
public final class Folders {

  private Folders() {}

  static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    } catch (NoSuchFileException deletedMeanwhile) {
      return List.of();
    }
  }

  /**
   * Deletes folders without permissions too, each with its {@link ShortPath}, and follows no link.
   */
  public static void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      path.toFile().setReadable(true);
      path.toFile().setWritable(true);
      path.toFile().setExecutable(true);
      ShortPath.unlink(path);
      for (Path file : list(path)) {
        delete(file);
      }
    }
    Files.deleteIfExists(path);
  }
}
