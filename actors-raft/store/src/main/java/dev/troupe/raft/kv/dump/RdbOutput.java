package dev.troupe.raft.kv.dump;

import dev.troupe.raft.kv.value.StreamId;
import java.io.ByteArrayOutputStream;

/** Writes the lengths and strings of RDB. */
final class RdbOutput extends ByteArrayOutputStream {
  /** The number is unsigned. */
  void length(long number) {
    if (number >>> 6 == 0) {
      write((int) number);
    } else if (number >>> Integer.SIZE == 0) {
      write(RdbInput.LENGTH_32);
      little(Integer.reverseBytes((int) number), Integer.BYTES);
    } else {
      write(RdbInput.LENGTH_64);
      little(Long.reverseBytes(number), Long.BYTES);
    }
  }

  void id(StreamId id) {
    length(id.millis());
    length(id.sequence());
  }

  void string(byte[] bytes) {
    length(bytes.length);
    writeBytes(bytes);
  }

  /** So many bytes of a number, the lowest first. */
  void little(long number, int bytes) {
    for (int i = 0; i < bytes; i++) {
      write((int) (number >>> (8 * i)));
    }
  }
}
