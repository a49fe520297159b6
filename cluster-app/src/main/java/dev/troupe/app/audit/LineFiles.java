package dev.troupe.app.audit;

import dev.troupe.app.disk.Disk;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bounded series of private files that hold only whole lines, such as {@code work-000017.jsonl}.
 * Logback's rolling files would keep half a line after a full disk, and are renamed under a reader.
 * One thread at a time may append, and any may read.
 */
final class LineFiles {

  /**
   * Whole lines, and the place behind them.
   *
   * @param more false at the end of the newest file
   */
  record Piece(String lines, long file, long offset, boolean more) {}

  private final Path folder;
  private final String name;
  private final AuditSettings bounds;
  private final Pattern own;

  /** The newest file's number; 0 until the folder has been listed. */
  private long newest;

  LineFiles(Path folder, String name, AuditSettings bounds) {
    this.folder = folder;
    this.name = name;
    this.bounds = bounds;
    this.own = Pattern.compile(name + "-(\\d{6,18})\\.jsonl");
  }

  private Path file(long number) {
    return folder.resolve(String.format(Locale.ROOT, "%s-%06d.jsonl", name, number));
  }

  private List<Long> numbers() throws IOException {
    return Disk.list(folder).stream()
        .map(file -> own.matcher(file.getFileName().toString()))
        .filter(Matcher::matches)
        .map(found -> Long.valueOf(found.group(1)))
        .sorted()
        .toList();
  }

  /** Finds the newest file, and drops the half line that a crash may have left in it. */
  void recover() throws IOException {
    newest = numbers().stream().reduce(1L, Math::max);
    if (Files.exists(file(newest))) {
      try (RandomAccessFile file = new RandomAccessFile(file(newest).toFile(), "rw")) {
        long end = file.length();
        while (end > 0 && !endsLine(file, end)) {
          end--;
        }
        if (end < file.length()) {
          file.setLength(end);
        }
      }
    }
  }

  private static boolean endsLine(RandomAccessFile file, long end) throws IOException {
    file.seek(end - 1);
    return file.read() == '\n';
  }

  /** Adds all of the line or nothing. It uses no channel, which an interrupt would close. */
  void append(byte[] line, boolean sync) throws IOException {
    if (newest == 0) {
      recover();
    }
    if (file(newest).toFile().length() + line.length > bounds.fileBytes()) {
      newest++;
    }
    if (!Files.exists(file(newest))) {
      create();
    }
    try (RandomAccessFile file = new RandomAccessFile(file(newest).toFile(), "rw")) {
      long end = file.length();
      try {
        file.seek(end);
        file.write(line);
        if (sync) {
          file.getFD().sync();
        }
      } catch (IOException e) {
        newest = 0; // if this fails too, the next line recovers first
        file.setLength(end);
        throw e;
      }
    }
  }

  /** Makes the last lines durable, also if a new file has begun since. Any thread may call it. */
  void sync() throws IOException {
    List<Long> numbers = numbers();
    for (long number : numbers.subList(Math.max(0, numbers.size() - 2), numbers.size())) {
      try (FileInputStream file = new FileInputStream(file(number).toFile())) {
        file.getFD().sync();
      }
    }
  }

  private void create() throws IOException {
    Files.createDirectories(folder, Disk.mode("rwx------"));
    Files.createFile(file(newest), Disk.mode("rw-------"));
    for (long number : numbers()) {
      if (number <= newest - bounds.files()) {
        Files.deleteIfExists(file(number));
      }
    }
  }

  /** The time of the oldest line, once older files have been dropped. */
  Optional<String> keptSince() throws IOException {
    return numbers().stream().findFirst().orElse(1L) == 1
        ? Optional.empty()
        : read(0, 0, 0).lines().lines().findFirst().flatMap(AuditLine::timeOf);
  }

  /** The lines from this place on. It passes over files that were last written before the time. */
  Piece read(long from, long offset, long sinceMillis) throws IOException {
    // Listed first, so a file that has a successor is complete when it is read.
    List<Long> numbers = numbers().stream().filter(number -> number >= from).toList();
    if (numbers.isEmpty()) {
      return new Piece("", from, offset, false);
    }
    long number = numbers.get(0);
    long start = number == from ? offset : 0;
    boolean isLast = numbers.size() == 1;
    if (!isLast && file(number).toFile().lastModified() < sinceMillis) {
      return new Piece("", number + 1, 0, true);
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file(number))) {
      in.skipNBytes(start);
      bytes = in.readNBytes(AuditLine.MAX_BYTES);
    } catch (NoSuchFileException pushedOut) {
      return new Piece("", number + 1, 0, true);
    }
    String text = new String(bytes, StandardCharsets.US_ASCII);
    String lines = text.substring(0, text.lastIndexOf('\n') + 1);
    if (bytes.length < AuditLine.MAX_BYTES) {
      return new Piece(lines, number + 1, 0, !isLast);
    }
    lines = lines.isEmpty() ? text : lines; // damage, which the reader leaves out
    return new Piece(lines, number, start + lines.length(), true);
  }
}
