package dev.troupe.vmft.protocol;

import dev.troupe.kryo.KryoMessage;

/**
 * One event of a client's connection, in either direction.
 *
 * @param count the bytes of a credit. It also marks a {@link #reset} and a {@link #broken} pipe.
 */
@SuppressWarnings("ArrayRecordComponent")
public record Packet(Kind kind, long connection, int count, byte[] bytes) implements KryoMessage {
  /** The bytes of a client that may be on their way to the guest, or unread by it. */
  public static final int WINDOW = 32 << 10;

  /** Smaller credits are not worth a packet. */
  public static final int MIN_CREDIT = 8 << 10;

  private static final int HEADER = 16;
  private static final byte[] NOTHING = {};

  public enum Kind {
    OPEN,
    DATA,
    /** The sender sends no more, but may still read. */
    FINISH,
    CLOSE,
    /** The sender has consumed so many more bytes of the other direction. */
    CREDIT
  }

  public static Packet of(Kind kind, long connection) {
    return new Packet(kind, connection, 0, NOTHING);
  }

  public static Packet data(long connection, byte[] bytes) {
    return new Packet(Kind.DATA, connection, 0, bytes);
  }

  public static Packet credit(long connection, int count) {
    return new Packet(Kind.CREDIT, connection, count, NOTHING);
  }

  /** A close that the client sees as an error, because bytes may be lost. */
  public static Packet reset(long connection) {
    return new Packet(Kind.CLOSE, connection, 1, NOTHING);
  }

  /** The client takes no more output, but some of its input may still follow. */
  public static Packet broken(long connection) {
    return credit(connection, 0);
  }

  public boolean isReset() {
    return kind == Kind.CLOSE && count == 1;
  }

  public boolean isBroken() {
    return kind == Kind.CREDIT && count == 0;
  }

  public Packet on(long otherConnection) {
    return new Packet(kind, otherConnection, count, bytes);
  }

  /** The numbers that it takes in its stream. */
  public int size() {
    return HEADER + bytes.length;
  }
}
