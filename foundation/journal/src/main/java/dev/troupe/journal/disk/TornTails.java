package dev.troupe.journal.disk;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the newest ends that were cut off a folder's logs, for an operator. */
public final class TornTails {
  private static final int KEPT = 4;
  private static final int DIGITS = 8;
  private static final Pattern NAME = Pattern.compile("\\d{8}-.+\\.damaged");
  private static final Logger LOG = LoggerFactory.getLogger(TornTails.class);

  private TornTails() {}

  /** Copies a part of a file if the disk allows it, since a full one must still start. */
  public static void setAside(Path file, long from, long to) {
    try {
      keep(copy(file, from, to), file, from);
    } catch (IOException failed) {
      LOG.warn(
          "{} is torn from byte {} on, and no copy is kept: {}", file, from, failed.toString());
    }
  }

  /** Makes a durable copy beside the file, or none. */
  public static Path copy(Path file, long from, long to) throws IOException {
    int number = 1 + kept(file).stream().mapToInt(TornTails::number).max().orElse(0);
    Path copy =
        file.resolveSibling(
            String.format(Locale.ROOT, "%08d-%s.damaged", number, file.getFileName()));
    try (FileChannel in = FileChannel.open(file);
        FileChannel out = FileChannel.open(copy, CREATE_NEW, WRITE)) {
      for (long at = from; at < Math.min(to, in.size()); ) {
        at += in.transferTo(at, to - at, out);
      }
      out.force(false);
      Disk.real().syncFolder(file.getParent());
    } catch (IOException failed) {
      Files.deleteIfExists(copy);
      throw failed;
    }
    return copy;
  }

  /** Logs a copy, and deletes the oldest ones. */
  public static void keep(Path copy, Path file, long from) throws IOException {
    LOG.warn(
        "{} is torn from byte {} on; that part is set aside as {}", file, from, copy.getFileName());
    List<Path> all = kept(file);
    for (Path old : all.subList(0, Math.max(0, all.size() - KEPT))) {
      Files.delete(old);
      LOG.info("{} is deleted, to keep newer damaged files", old);
    }
  }

  public static void cut(Path file, long length) throws IOException {
    try (FileChannel channel = FileChannel.open(file, WRITE)) {
      channel.truncate(length).force(true);
    }
  }

  private static List<Path> kept(Path beside) throws IOException {
    return Disk.real().list(beside.getParent()).stream()
        .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
        .toList();
  }

  private static int number(Path copy) {
    return Integer.parseInt(copy.getFileName().toString(), 0, DIGITS, 10);
  }
}
