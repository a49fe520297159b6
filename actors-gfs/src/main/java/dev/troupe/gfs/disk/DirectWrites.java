package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes past the page cache (O_DIRECT), for one folder. The disk starts on each piece at once, and
 * no page is allocated or filled for bytes that must reach it anyway.
 */
final class DirectWrites {

  /** A multiple of the block size of common disks and file systems. */
  private static final int ALIGNMENT = GfsLimits.BLOCK;

  private static final int HUGE_PAGE = 2 << 20;

  /** Buffers are made four at a time, since aligning them wastes a huge page. */
  private static final int SLAB = 2 * HUGE_PAGE;

  /** Null if the JVM lacks it. */
  private static final OpenOption DIRECT = option();

  private static final Logger LOGGER = LoggerFactory.getLogger(DirectWrites.class);

  /**
   * Guarded by this. One for each thread that has written at the same time, and up to three more.
   */
  private final Deque<ByteBuffer> idle = new ArrayDeque<>();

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

  /** Writes once, and says how many bytes the disk has taken. */
  int write(FileChannel file, long at, byte[] bytes, int count) throws IOException {
    ByteBuffer buffer = take();
    try {
      buffer.clear().put(bytes, 0, count).flip();
      return file.write(buffer, at);
    } finally {
      giveBack(buffer);
    }
  }

  /**
   * Within a huge page a piece is one segment for the disk instead of 256, which can double a
   * virtual disk's rate. Linux uses such pages only for memory that is aligned to them.
   */
  private synchronized ByteBuffer take() {
    if (idle.isEmpty()) {
      ByteBuffer slab = ByteBuffer.allocateDirect(SLAB + HUGE_PAGE - 1).alignedSlice(HUGE_PAGE);
      for (int at = 0; at < SLAB; at += GfsLimits.PIECE) {
        idle.push(slab.slice(at, GfsLimits.PIECE));
      }
    }
    return idle.pop();
  }

  private synchronized void giveBack(ByteBuffer buffer) {
    idle.push(buffer);
  }

  /** A write has failed this way, and then succeeded through the cache. */
  void giveUp(Path folder, IOException why) {
    possible = false;
    LOGGER.info(
        "{} takes no direct writes, so they use the page cache: {}", folder, why.toString());
  }
}
