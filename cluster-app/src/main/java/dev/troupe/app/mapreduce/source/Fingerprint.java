package dev.troupe.app.mapreduce.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.disk.Disk;
import dev.troupe.net.Hashes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How something looked that the compiler has used. */
record Fingerprint(Kind kind, Path path, String hash) {

  enum Kind {
    /** A source file's bytes. */
    SOURCE,
    /** The names of a package's source files, since a new one may hide an imported class. */
    PACKAGE,
    /** A jar or a folder of classes, by its inodes: to read it takes longer than to compile. */
    LIBRARY
  }

  static Fingerprint of(Kind kind, Path path) {
    try {
      return new Fingerprint(kind, path, Files.exists(path) ? hash(check(kind, path)) : "missing");
    } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
      return new Fingerprint(kind, path, "");
    }
  }

  /** A file that could not be read never counts as unchanged. */
  boolean holds() {
    return !hash.isEmpty() && hash.equals(of(kind, path).hash);
  }

  static String hash(byte[] bytes) {
    return HexFormat.of().formatHex(Hashes.named("SHA-256").digest(bytes));
  }

  private static byte[] check(Kind kind, Path path) throws IOException {
    return switch (kind) {
      case SOURCE -> Files.readAllBytes(path);
      case PACKAGE -> sourcesIn(path).toString().getBytes(UTF_8);
      case LIBRARY -> inodes(path).toString().getBytes(UTF_8);
    };
  }

  private static List<Path> sourcesIn(Path folder) throws IOException {
    return Disk.list(folder).stream()
        .filter(file -> file.toString().endsWith(".java"))
        .filter(file -> !file.getFileName().toString().startsWith(".")) // an editor's lock
        .sorted()
        .toList();
  }

  /** A copy can keep a file's size and date, but not the time at which its inode has changed. */
  private static List<String> inodes(Path library) throws IOException {
    List<String> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(library, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.sorted().toList()) {
        var inode = new TreeMap<>(Files.readAttributes(file, "unix:ino,size,ctime"));
        all.add(file.toString());
        inode.values().forEach(value -> all.add(value.toString()));
      }
    }
    return all;
  }
}
