package dev.troupe.app.aurora;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A user's SQLite file with its write-ahead log, on the way to an import. */
public final class DatabaseFile {
  /** Any write changes one of these. */
  private record Mark(long bytes, long modifiedNanos) {
    static Mark of(Path file) {
      try {
        return new Mark(Files.size(file), Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS));
      } catch (IOException absent) {
        return new Mark(0, 0);
      }
    }
  }

  private final Path file;
  private final Path wal;
  private final Mark fileMark;
  private final Mark walMark;

  private DatabaseFile(Path file) {
    this.file = file;
    this.wal = Path.of(file + "-wal");
    this.fileMark = Mark.of(file);
    this.walMark = Mark.of(wal);
  }

  /** Refuses what need not be sent; the node checks the rest. */
  public static DatabaseFile check(Path name) throws IOException {
    Path file = name.toRealPath();
    if (!Files.isRegularFile(file)) {
      throw CommandFailure.usage(name + " is not a regular file");
    }
    DatabaseFile marked = new DatabaseFile(file);
    if (!beginning(file).equals(SqlClient.MAGIC)) {
      throw CommandFailure.failed(
          name + " is no SQLite database, or an encrypted one; `troupe sql -f` takes statements");
    }
    Path journal = Path.of(file + "-journal");
    if (Files.exists(journal) && !beginning(journal).matches("\0*")) {
      throw CommandFailure.failed(
          journal + " has an unfinished transaction: read the database once with sqlite3");
    }
    return marked;
  }

  private static String beginning(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(SqlClient.MAGIC.length()), UTF_8);
    }
  }

  /** Imports it, and gives the database's size. */
  public long sendTo(SqlClient client, boolean replace) throws IOException {
    try (InputStream pages = Files.newInputStream(file);
        InputStream log =
            walMark.bytes() > 0 ? Files.newInputStream(wal) : InputStream.nullInputStream()) {
      InputStream both = new SequenceInputStream(pages, log);
      return client.load(both, fileMark.bytes(), walMark.bytes(), replace, this::requireUnchanged);
    }
  }

  private void requireUnchanged() {
    if (!fileMark.equals(Mark.of(file)) || !walMark.equals(Mark.of(wal))) {
      throw CommandFailure.failed(
          file
              + " was written meanwhile, so nothing was imported: stop its program, or import a copy by VACUUM INTO");
    }
  }
}
