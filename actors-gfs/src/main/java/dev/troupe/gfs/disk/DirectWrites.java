package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes past the page cache (O_DIRECT), for one folder. The disk starts on each piece at once, and
 * no page is allocated or filled for bytes that must reach it anyway.
 */
final class DirectWrites {

  /** A multiple of the block size of common disks and file systems. */
  private static final int ALIGNMENT = GfsLimits.BLOCK;

  /** Null if the JVM lacks it. */
  private static final OpenOption DIRECT = option();

  private static final Logger LOGGER = LoggerFactory.getLogger(DirectWrites.class);

  /** At most one for each thread that has written at the same time. */
  private final Deque<ByteBuffer> idle = new ConcurrentLinkedDeque<>();

  private volatile boolean possible = DIRECT != null;

  private static OpenOption option() {
    try {
      return (OpenOption)
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
    } catch (ReflectiveOperationException missing) {
      return null;
    }
  }

  boolean takes(long at, int count) {
    return possible && at % ALIGNMENT == 0 && count % ALIGNMENT == 0 && count <= GfsLimits.PIECE;
  }

  static FileChannel open(Path file) throws IOException {
    try {
      return FileChannel.open(file, StandardOpenOption.WRITE, DIRECT);
    } catch (UnsupportedOperationException refused) {
      throw new IOException(refused);
    }
  }

  void write(FileChannel file, long at, byte[] bytes, int count) throws IOException {
    ByteBuffer buffer = idle.poll();
    if (buffer == null) {
      buffer = ByteBuffer.allocateDirect(GfsLimits.PIECE + ALIGNMENT - 1).alignedSlice(ALIGNMENT);
    }
    try {
      buffer.clear().put(bytes, 0, count).flip();
      while (buffer.hasRemaining()) {
        file.write(buffer, at + buffer.position());
      }
    } finally {
      idle.push(buffer);
    }
  }

  /** A write has failed this way, and then succeeded through the cache. */
  void giveUp(Path folder, IOException why) {
    possible = false;
    LOGGER.info(
        "{} takes no direct writes, so they use the page cache: {}", folder, why.toString());
  }
}
