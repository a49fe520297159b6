package dev.troupe.vmft;

import dev.troupe.kryo.KryoMessage;

/**
 * One event of a client's connection, in either direction.
 *
 * @param count for {@link Kind#CREDIT} only
 */
@SuppressWarnings("ArrayRecordComponent")
record Packet(Kind kind, long connection, int count, byte[] bytes) implements KryoMessage {
  /** The bytes of a client that may be on their way to the guest, or unread by it. */
  static final int WINDOW = 32 << 10;

  /** Smaller credits are not worth a packet. */
  static final int LEAST_CREDIT = 8 << 10;

  private static final int HEADER = 16;
  private static final byte[] NOTHING = {};

  enum Kind {
    OPEN,
    DATA,
    /** The sender sends no more, but may still read. */
    FINISH,
    CLOSE,
    /** The sender has consumed so many more bytes of the other direction. */
    CREDIT
  }

  static Packet of(Kind kind, long connection) {
    return new Packet(kind, connection, 0, NOTHING);
  }

  static Packet data(long connection, byte[] bytes) {
    return new Packet(Kind.DATA, connection, 0, bytes);
  }

  static Packet credit(long connection, int count) {
    return new Packet(Kind.CREDIT, connection, count, NOTHING);
  }

  /** The numbers that it takes in its stream. */
  int size() {
    return HEADER + bytes.length;
  }
}
