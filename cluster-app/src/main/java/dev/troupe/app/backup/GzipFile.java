package dev.troupe.app.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A file of a backup. Gzip gives it a checksum and a length, and any machine a way to read it. */
public final class GzipFile {
  private static final int BUFFER = 64 << 10;

  /** Of MTIME in RFC 1952, which no checksum covers. */
  private static final int TIME_AT = 4;

  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private static final class Output extends GZIPOutputStream {
    Output(OutputStream file, boolean compressed) throws IOException {
      super(file, BUFFER);
      def.setLevel(compressed ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
    }
  }

  private GzipFile() {}

  /** The file gets its name when all of it is on disk. */
  public static void write(Path file, boolean compressed, Content content) throws IOException {
    write(file, compressed, Instant.EPOCH, content);
  }

  /** The same, with a time in gzip's header. */
  public static void write(Path file, boolean compressed, Instant time, Content content)
      throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".part");
    try {
      try (OutputStream raw = Files.newOutputStream(draft);
          OutputStream out = new Output(raw, compressed)) {
        content.writeTo(out);
      }
      try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
        channel.write(timeField().putInt((int) time.getEpochSecond()).flip(), TIME_AT);
        channel.force(true);
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  public static Instant time(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer field = timeField();
      channel.read(field, TIME_AT);
      return Instant.ofEpochSecond(Integer.toUnsignedLong(field.getInt(0)));
    }
  }

  private static ByteBuffer timeField() {
    return ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The stream fails, at its end at the latest, if the file is damaged. */
  public static InputStream open(Path file) throws IOException {
    InputStream raw = Files.newInputStream(file);
    try {
      return new GZIPInputStream(raw, BUFFER);
    } catch (IOException e) {
      raw.close();
      throw e;
    }
  }
}
