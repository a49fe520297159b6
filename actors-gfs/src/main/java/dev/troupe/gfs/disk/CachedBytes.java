package dev.troupe.gfs.disk;

import dev.troupe.net.FileBytes;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A part of a file that a socket's thread sends. That thread must not wait for the disk, so the
 * disk's thread first sends the bytes to {@link #NOWHERE}, for which Linux reads them into the page
 * cache and copies nothing.
 *
 * @param release runs when the bytes are closed
 */
record CachedBytes(FileChannel file, long offset, int count, Runnable release)
    implements FileBytes {

  static final String NOWHERE = "/dev/null";

  /** Fewer bytes are cheaper to copy. */
  private static final int MIN = 128 << 10;

  private static final boolean POSSIBLE =
      System.getProperty("os.name").equals("Linux")
          && Files.isWritable(Path.of(NOWHERE))
          && !Files.isRegularFile(Path.of(NOWHERE));

  private static final Logger LOGGER = LoggerFactory.getLogger(CachedBytes.class);

  static boolean pays(int count) {
    return POSSIBLE && count >= MIN;
  }

  /** Whether all bytes are in the cache afterwards. */
  boolean load(FileChannel nowhere) throws IOException {
    return file.transferTo(offset, count, nowhere) == count;
  }

  @Override
  public long transferTo(int from, WritableByteChannel socket) throws IOException {
    long sent = file.transferTo(offset + from, count - from, socket);
    if (sent == 0 && file.size() <= offset + from) {
      throw new EOFException("the file was cut");
    }
    return sent;
  }

  @Override
  public byte[] read() {
    ByteBuffer into = ByteBuffer.allocate(count);
    try {
      while (into.hasRemaining() && file.read(into, offset + into.position()) >= 0) {}
    } catch (IOException failed) {
      LOGGER.debug("The reader gets zeros, and will ask again", failed);
    }
    return into.array();
  }

  @Override
  public void close() {
    release.run();
  }
}
