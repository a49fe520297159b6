package dev.troupe.mapreduce.task.sandbox;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Takes and deletes files that a task may be replacing with links at this very moment. Each entry
 * is first renamed into a folder that the task cannot reach, and only then looked at.
 */
public final class UntrustedFiles {

  /** The index of an output's folders, which the node reads whole. */
  private static final long MAX_INDEX_BYTES = 8 << 20;

  private UntrustedFiles() {}

  /** Takes an entry of a sandbox's folder: a plain file, or a folder with only such files. */
  static void take(Path entry, Path to, Path trash) throws IOException {
    Path taken = takeAway(entry, trash);
    if (!Files.isDirectory(taken, NOFOLLOW_LINKS)) {
      Files.move(ifPlain(taken), to, ATOMIC_MOVE);
      return;
    }
    // The task may still have this folder open, so its files get another.
    Files.createDirectory(to);
    for (Path file : list(taken)) {
      Path plain = ifPlain(takeAway(file, trash));
      String name = file.getFileName().toString();
      if (name.matches("\\d{1,9}")) {
        Files.move(plain, to.resolve(name), ATOMIC_MOVE);
      } else if (name.matches("[a-z]{1,20}") && Files.size(plain) <= MAX_INDEX_BYTES) {
        try (InputStream index = Files.newInputStream(plain)) {
          Files.write(to.resolve(name), index.readNBytes((int) MAX_INDEX_BYTES));
        }
      }
    }
  }

  private static Path ifPlain(Path taken) throws IOException {
    if (!Files.readAttributes(taken, BasicFileAttributes.class, NOFOLLOW_LINKS).isRegularFile()) {
      throw new IOException("its output is no plain file");
    }
    return taken;
  }

  private static Path takeAway(Path entry, Path trash) throws IOException {
    if (Files.isDirectory(entry, NOFOLLOW_LINKS)) {
      open(entry); // a folder moves only if it may be written
    }
    return Files.move(entry, trash.resolve(UUID.randomUUID().toString()), ATOMIC_MOVE);
  }

  /** Only adds rights of the owner, so it does no harm if a link has taken the folder's place. */
  private static void open(Path folder) {
    folder.toFile().setReadable(true);
    folder.toFile().setWritable(true);
    folder.toFile().setExecutable(true);
  }

  private static List<Path> list(Path folder) throws IOException {
    open(folder);
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }

  /** Empties a folder that the task cannot replace, however deep its content is. */
  static void empty(Path folder, Path trash) throws IOException {
    Deque<Path> left = new ArrayDeque<>(List.of(folder));
    while (!left.isEmpty()) {
      Path next = left.pop();
      for (Path entry : list(next)) {
        Path taken = Files.isDirectory(entry, NOFOLLOW_LINKS) ? takeAway(entry, trash) : null;
        if (taken != null && Files.isDirectory(taken, NOFOLLOW_LINKS)) {
          left.push(taken);
        } else {
          Files.deleteIfExists(taken == null ? entry : taken);
        }
      }
      if (!next.equals(folder)) {
        Files.delete(next);
      }
    }
  }

  /** Deletes a sandbox's own folder. It needs no new inode, so it works on a full disk. */
  public static void delete(Path folder) throws IOException {
    empty(folder, folder);
    Files.delete(folder);
  }
}
