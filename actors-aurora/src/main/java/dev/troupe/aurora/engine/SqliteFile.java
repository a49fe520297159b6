package dev.troupe.aurora.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A file to import, as it would be after a checkpoint of its write-ahead log and a switch to a
 * rollback journal. The offsets are those of SQLite's "Database File Format". Nothing is written.
 */
public final class SqliteFile implements DatabaseFile, Closeable {
  private static final byte[] MAGIC = "SQLite format 3\0".getBytes(US_ASCII);
  private static final int HEADER_BYTES = 100;
  private static final int WAL_MAGIC = 0x377f0682;
  private static final int WAL_HEADER_BYTES = 32;
  private static final int FRAME_HEADER_BYTES = 24;

  private final Path path;
  private final Path walPath;
  private final List<Object> stampAtOpen;
  private final FileChannel main;
  private FileChannel wal;

  /** Where the log has the newest committed image of a page, counted from 0. */
  private final Map<Long, Long> frames = new HashMap<>();

  private int pageBytes;
  private long size;

  private SqliteFile(Path path) throws IOException {
    this.path = path;
    this.walPath = Path.of(path + "-wal");
    this.stampAtOpen = stamp();
    this.main = FileChannel.open(path);
  }

  /**
   * Opens a file, and lets SQLite check each of its pages.
   *
   * @throws SqlException with the cause, if it is no whole database
   */
  public static SqliteFile open(Path path, Limits limits) throws IOException {
    if (!Files.isRegularFile(path)) {
      throw bad(Files.exists(path) ? "it is no regular file" : "there is no such file");
    }
    SqliteFile file = new SqliteFile(path.toRealPath());
    try {
      file.readHeader();
      file.check(limits);
      return file;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** The file of a database that was never written: one page with an empty schema. */
  public static byte[] empty() {
    ByteBuffer page = ByteBuffer.allocate(4096).put(MAGIC).putShort((short) 4096);
    page.put(new byte[] {1, 1, 0, 64, 32, 32}).putInt(1).putInt(1).putInt(92, 1);
    return page.put(HEADER_BYTES, (byte) 13).putShort(HEADER_BYTES + 5, (short) 4096).array();
  }

  private void readHeader() throws IOException {
    size = main.size();
    ByteBuffer header = size < HEADER_BYTES ? null : read(main, 0, HEADER_BYTES);
    if (header == null || !header.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC))) {
      throw bad(size == 0 ? "it is empty" : "it is no SQLite database, or an encrypted one");
    }
    pageBytes = header.getShort(16) == 1 ? 65_536 : header.getChar(16);
    if (pageBytes < 512 || Integer.bitCount(pageBytes) != 1) {
      throw bad("its header is damaged");
    }
    Path journal = Path.of(path + "-journal");
    if (Files.isRegularFile(journal)) {
      try (InputStream in = Files.newInputStream(journal)) {
        if (in.read() > 0) {
          throw bad("its -journal file holds an unfinished transaction; open it once with sqlite3");
        }
      }
    }
    long pages = Integer.toUnsignedLong(header.getInt(28));
    boolean stated = pages > 0 && header.getInt(24) == header.getInt(92);
    size = stated ? pages * pageBytes : size;
    if (Files.isRegularFile(walPath) && Files.size(walPath) >= WAL_HEADER_BYTES) {
      wal = FileChannel.open(walPath);
      readLog();
    }
    if (frames.isEmpty() && (size > main.size() || size % pageBytes != 0)) {
      throw bad("it is cut short");
    }
  }

  /** Takes the frames up to the last commit before the first frame that is not valid. */
  private void readLog() throws IOException {
    ByteBuffer header = read(wal, 0, WAL_HEADER_BYTES);
    ByteOrder order = (header.getInt(0) & 1) == 1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
    long sum = checksum(0, header, 0, 24, order);
    if ((header.getInt(0) & ~1) != WAL_MAGIC
        || header.getInt(8) != pageBytes
        || sum != header.getLong(24)) {
      throw bad("its -wal file is damaged, or belongs to another database");
    }
    Map<Long, Long> uncommitted = new HashMap<>();
    int frameBytes = FRAME_HEADER_BYTES + pageBytes;
    for (long at = WAL_HEADER_BYTES, end = wal.size(); at + frameBytes <= end; at += frameBytes) {
      ByteBuffer frame = read(wal, at, frameBytes);
      sum =
          checksum(checksum(sum, frame, 0, 8, order), frame, FRAME_HEADER_BYTES, frameBytes, order);
      if (frame.getLong(8) != header.getLong(16) || frame.getLong(16) != sum) {
        break;
      }
      uncommitted.put(Integer.toUnsignedLong(frame.getInt(0)) - 1, at + FRAME_HEADER_BYTES);
      if (frame.getInt(4) != 0) {
        size = Integer.toUnsignedLong(frame.getInt(4)) * pageBytes;
        frames.putAll(uncommitted);
        uncommitted.clear();
      }
    }
  }

  private static long checksum(long before, ByteBuffer bytes, int from, int to, ByteOrder order) {
    ByteBuffer words = bytes.duplicate().order(order);
    int first = (int) (before >> 32);
    int second = (int) before;
    for (int at = from; at < to; at += 8) {
      first += words.getInt(at) + second;
      second += words.getInt(at + 4) + first;
    }
    return ((long) first << 32) | Integer.toUnsignedLong(second);
  }

  private void check(Limits limits) {
    Object verdict;
    try {
      Connection connection = new Connection(this, false, limits, () -> null);
      connection.enter(Variables.INITIAL.with(Flag.IGNORE_CHECK_CONSTRAINTS, true));
      verdict = connection.run(Query.of("PRAGMA quick_check(1)")).get(0).rows().get(0).get(0);
    } catch (RuntimeException e) {
      verdict = e.getMessage();
    }
    if (!"ok".equals(verdict)) {
      checkUnchanged();
      throw bad("SQLite's check says: " + String.valueOf(verdict).replace('\n', ' '));
    }
  }

  /** Fails if a program has written the file or its log since it was opened. */
  public void checkUnchanged() {
    try {
      if (!stamp().equals(stampAtOpen)) {
        throw bad("it was written meanwhile; stop its program, or import a copy made by .backup");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Object> stamp() throws IOException {
    List<Object> stamp = new ArrayList<>();
    for (Path file : List.of(path, walPath)) {
      if (Files.exists(file) && Files.size(file) > 0) {
        stamp.add(List.of(Files.size(file), Files.getLastModifiedTime(file)));
      }
    }
    return stamp;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public void read(long position, byte[] into, int length) {
    try {
      for (int done = 0; done < length; ) {
        long at = position + done;
        int offset = (int) (at % pageBytes);
        int count = Math.min(length - done, pageBytes - offset);
        Long frame = frames.get(at / pageBytes);
        if (frame != null) {
          read(wal, frame + offset, count).get(0, into, done, count);
        } else if (wal == null || at < main.size()) {
          read(main, at, count).get(0, into, done, count);
        } else { // a free page that was never written
          Arrays.fill(into, done, done + count, (byte) 0);
        }
        done += count;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (long at = Math.max(18, position); at < Math.min(20, position + length); at++) {
      int index = (int) (at - position);
      into[index] = into[index] == 2 ? 1 : into[index]; // from WAL mode to a rollback journal
    }
  }

  private static ByteBuffer read(FileChannel file, long position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (file.read(bytes, position + bytes.position()) < 0) {
        throw new EOFException("it is cut short");
      }
    }
    return bytes;
  }

  private static SqlException bad(String cause) {
    return new SqlException(Reason.BAD_FILE, cause);
  }

  @Override
  public void close() throws IOException {
    try (main) {
      if (wal != null) {
        wal.close();
      }
    }
  }
}
