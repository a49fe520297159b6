package dev.troupe.frangipani.nio;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.frangipani.petal.Blocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;

/** Moves bytes between channels, a block at a time. */
final class Transfers {
  private static final ByteBuffer ZEROS = ByteBuffer.allocate(Blocks.SIZE);

  private Transfers() {}

  static long to(FileChannel file, long position, long count, WritableByteChannel target)
      throws IOException {
    ByteBuffer buffer = buffer(count);
    long done = 0;
    while (done < count && file.read(cleared(buffer, count - done), position + done) > 0) {
      done += target.write(buffer.flip());
      if (buffer.hasRemaining()) {
        break; // the target does not block, and is full
      }
    }
    return done;
  }

  static long from(ReadableByteChannel source, FileChannel file, long position, long count)
      throws IOException {
    ByteBuffer buffer = buffer(count);
    long done = 0;
    while (done < count && source.read(cleared(buffer, count - done)) > 0) {
      done += file.write(buffer.flip(), position + done);
    }
    return done;
  }

  /** Into an empty file. Blocks of zeros become holes, but for the last, which sets the size. */
  static void copySparse(FileChannel file, long position, long count, FileChannel target)
      throws IOException {
    ByteBuffer buffer = buffer(count);
    for (long done = 0;
        done < count && file.read(cleared(buffer, count - done), position + done) > 0;
        done += buffer.limit()) {
      boolean hole = buffer.flip().equals(ZEROS) && done + buffer.limit() < count;
      while (!hole && buffer.hasRemaining()) {
        target.write(buffer, done + buffer.position());
      }
    }
  }

  /**
   * Maps a local copy that has no name. A direct buffer would count against the JVM's limit, and
   * could not be both read-only and freed early, as Lucene frees it.
   */
  static MappedByteBuffer mapCopy(
      FileChannel file, FileChannel.MapMode mode, long position, long size) throws IOException {
    try (FileChannel copy =
        FileChannel.open(
            Files.createTempFile("frangipani-", ".map"), READ, WRITE, DELETE_ON_CLOSE)) {
      copySparse(file, position, size, copy);
      return copy.map(mode, 0, size);
    }
  }

  private static ByteBuffer buffer(long count) {
    return ByteBuffer.allocate((int) Math.min(count, Blocks.SIZE));
  }

  private static ByteBuffer cleared(ByteBuffer buffer, long max) {
    return buffer.clear().limit((int) Math.min(buffer.capacity(), max));
  }
}
