package dev.troupe.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Whole folders, as tests copy and compare them. */
public final class Folders {
  private Folders() {}

  /** All below the folder, relative to it, parents first. */
  static List<Path> names(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.skip(1).map(folder::relativize).sorted().toList();
    }
  }

  public static Map<Path, ByteBuffer> content(Path folder) throws IOException {
    Map<Path, ByteBuffer> content = new TreeMap<>();
    for (Path name : Files.exists(folder) ? names(folder) : List.<Path>of()) {
      Path file = folder.resolve(name);
      content.put(
          name, ByteBuffer.wrap(Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file)));
    }
    return content;
  }

  static void copy(Path from, Path to) throws IOException {
    Files.copy(from, to);
    for (Path name : names(from)) {
      Files.copy(from.resolve(name), to.resolve(name));
    }
  }

  static void delete(Path path) throws IOException {
    for (Path below : Disk.real().list(path)) {
      delete(below);
    }
    Files.deleteIfExists(path);
  }
}
