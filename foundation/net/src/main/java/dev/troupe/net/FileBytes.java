package dev.troupe.net;

import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import org.apache.pekko.annotation.InternalApi;

/**
 * A part of an open file that is in the page cache, for {@link Network#sendFromFile}. The file may
 * change or fail before the bytes have left, so their receiver must check them.
 */
@InternalApi
public interface FileBytes extends AutoCloseable {

  /** How many there are. */
  int count();

  /**
   * Writes as many as the socket takes now, from the given one on.
   *
   * @return how many those were
   * @throws IOException also if the file has lost them
   */
  long transferTo(int from, WritableByteChannel socket) throws IOException;

  /** All of them, with zeros for those that cannot be read. */
  byte[] read();

  /** Releases the file; does not block. */
  @Override
  void close();
}
