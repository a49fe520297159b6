package dev.troupe.vmft.wasm;

import dev.troupe.vmft.machine.Registers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;

/** The guest's end of a connection. The listener and the console are such objects too. */
final class Socket {
  /** So much output may be on its way before a write blocks. */
  private static final int WINDOW_BYTES = 64 << 10;

  private static final byte[] NOTHING = {};

  final long connection;
  boolean nonBlocking;

  /** No more bytes will arrive. */
  boolean finished;

  /** The guest sends no more, or the client takes no more. */
  boolean shutDown;

  boolean reset;
  int untaken;

  private byte[] received = NOTHING;
  private int from;
  private int to;

  Socket(long connection) {
    this.connection = connection;
  }

  int unread() {
    return to - from;
  }

  boolean mayReceive() {
    return !finished && !reset;
  }

  int space() {
    return WINDOW_BYTES - untaken;
  }

  void append(byte[] bytes) {
    if (bytes.length > received.length - to) {
      received = Arrays.copyOfRange(received, from, to + Math.max(bytes.length, unread()));
      to -= from;
      from = 0;
    }
    System.arraycopy(bytes, 0, received, to, bytes.length);
    to += bytes.length;
  }

  /** Copies unread bytes after the first {@code skipped}, and leaves them unread. */
  void peek(int skipped, GuestMemory memory, int address, int length) {
    memory.write(address, received, from + skipped, length);
  }

  void consume(int length) {
    from += length;
    if (from == to) {
      received = NOTHING;
      from = 0;
      to = 0;
    }
  }

  void write(DataOutputStream out) throws IOException {
    out.writeLong(connection);
    out.writeBoolean(nonBlocking);
    out.writeBoolean(finished);
    out.writeBoolean(shutDown);
    out.writeBoolean(reset);
    out.writeInt(untaken);
    out.writeInt(unread());
    out.write(received, from, unread());
  }

  static Socket read(DataInputStream in) throws IOException {
    Socket socket = new Socket(in.readLong());
    socket.nonBlocking = in.readBoolean();
    socket.finished = in.readBoolean();
    socket.shutDown = in.readBoolean();
    socket.reset = in.readBoolean();
    socket.untaken = in.readInt();
    socket.append(Registers.readBytes(in));
    return socket;
  }
}
