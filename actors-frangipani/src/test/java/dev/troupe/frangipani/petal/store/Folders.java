package dev.troupe.frangipani.petal.store;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.frangipani.petal.server.Replica;
import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Servers' folders, as tests fill, copy and compare them. */
final class Folders {
  private Folders() {}

  static Version version(long block, long stamp, int length) {
    byte[] bytes = new byte[length];
    new Random(stamp).nextBytes(bytes);
    return new Version(BlockKey.of(block, 1), stamp, length, bytes);
  }

  /** The bytes of each block; null where they are damaged. */
  static Map<Long, ByteBuffer> blocks(BlockStore store) throws IOException {
    Replica replica = new Replica(store);
    return blocks(replica.load(replica.index(KeyRange.ALL)));
  }

  /** A later version replaces an earlier one. */
  static Map<Long, ByteBuffer> blocks(List<Version> versions) {
    Map<Long, ByteBuffer> blocks = new TreeMap<>();
    for (Version version : versions) {
      blocks.put(
          version.key().block(), version.bytes() == null ? null : ByteBuffer.wrap(version.bytes()));
    }
    return blocks;
  }

  /** All below the folder, relative to it, parents first. */
  static List<Path> names(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.skip(1).map(folder::relativize).sorted().toList();
    }
  }

  /** The last file of the map with such a name. */
  static Path inMap(Path folder, String suffix) throws IOException {
    return names(folder).stream()
        .filter(name -> name.toString().endsWith(suffix))
        .map(folder::resolve)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  static Map<Path, ByteBuffer> content(Path folder) throws IOException {
    Map<Path, ByteBuffer> content = new TreeMap<>();
    for (Path name : names(folder)) {
      Path file = folder.resolve(name);
      content.put(
          name, ByteBuffer.wrap(Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file)));
    }
    return content;
  }

  /** Of a folder that is open, this is what a killed process leaves. It replaces what is there. */
  static void copy(Path from, Path to) throws IOException {
    delete(to);
    Files.createDirectories(to.getParent());
    Files.copy(from, to);
    for (Path name : names(from)) {
      Files.copy(from.resolve(name), to.resolve(name));
    }
  }

  static void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path below : Disk.real().list(path)) {
        delete(below);
      }
    }
    Files.deleteIfExists(path);
  }
}
