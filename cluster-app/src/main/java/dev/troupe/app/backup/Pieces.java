package dev.troupe.app.backup;

import dev.troupe.app.disk.Disk;
import dev.troupe.frangipani.NameBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The bytes of a backup's files. A piece is named after what its file system says of it, such as a
 * chunk's handle, so a later backup knows without reading it that it has it.
 */
public record Pieces(Path folder) {

  /** Bytes that never change under their name. */
  public record Piece(String name, long length, boolean compressed, GzipFile.Content content) {}

  /** 32 hexadecimal digits. */
  public static String name(String identity) {
    return UUID.nameUUIDFromBytes(NameBytes.encode(identity)).toString().replace("-", "");
  }

  Path file(String name) throws IOException {
    if (!isName(name)) {
      throw new IOException("the list of files names no piece: " + name);
    }
    return folder.resolve(name.substring(0, 2)).resolve(name);
  }

  static boolean isName(String text) {
    return text.length() == 32 && text.chars().allMatch(HexFormat::isHexDigit);
  }

  boolean has(Piece piece) throws IOException {
    return Files.exists(file(piece.name()));
  }

  /** Returns how many bytes it takes on disk. */
  long add(Piece piece) throws IOException {
    Path file = file(piece.name());
    if (!Files.isDirectory(file.getParent())) {
      Files.createDirectories(file.getParent());
    }
    GzipFile.write(file, piece.compressed(), piece.content());
    return Files.size(file);
  }

  public InputStream open(String name) throws IOException {
    return GzipFile.open(file(name));
  }

  /** The bytes of these pieces, one behind the other. */
  public byte[] read(List<String> names) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (String name : names) {
      try (InputStream in = open(name)) {
        in.transferTo(all);
      }
    }
    return all.toByteArray();
  }

  /** Makes the names of all pieces durable. */
  void sync() throws IOException {
    for (Path group : Disk.list(Files.createDirectories(folder))) {
      Disk.sync(group);
    }
    Disk.sync(folder);
  }

  /** Half of a name is enough to tell what may go, and takes little memory. */
  static long shortName(String name) {
    return HexFormat.fromHexDigitsToLong(name, 0, 16);
  }

  /** Sorted, and each short name once. */
  static long[] union(long[] some, LongStream more) {
    long[] all = LongStream.concat(LongStream.of(some), more).sorted().toArray();
    return IntStream.range(0, all.length)
        .filter(i -> i == 0 || all[i] != all[i - 1])
        .mapToLong(i -> all[i])
        .toArray();
  }

  /**
   * Takes sorted short names. Deletes all other pieces, and what a killed backup has left of one.
   */
  void keepOnly(long[] kept) throws IOException {
    for (Path group : Disk.list(folder)) {
      for (Path file : Disk.list(group)) {
        String name = file.getFileName().toString();
        if (isName(name)
            ? Arrays.binarySearch(kept, shortName(name)) < 0
            : isName(name.replace(".part", ""))) {
          Files.delete(file);
        }
      }
    }
  }
}
