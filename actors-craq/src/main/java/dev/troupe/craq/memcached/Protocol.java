package dev.troupe.craq.memcached;

import io.netty.buffer.ByteBuf;

/** The parser of one connection. */
interface Protocol {
  /**
   * Takes the next request from the bytes. Bad input becomes a request that answers with an error.
   *
   * @return null if it needs more bytes
   */
  Request<?> read(ByteBuf in);

  /** What it keeps of the bytes that it has taken. */
  default int heldBytes() {
    return 0;
  }
}
