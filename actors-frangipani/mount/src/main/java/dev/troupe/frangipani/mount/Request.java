package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.vfs.Vfs;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * A message of the kernel.
 *
 * @param thread the caller; 0 if it is in another namespace
 * @param body is valid only until the next message is read
 */
record Request(
    Opcode opcode,
    long unique,
    long node,
    Vfs.User user,
    int thread,
    boolean isChange,
    ByteBuffer body) {
  static final int O_TRUNC = 01000;
  private static final int HEADER = 40;

  static Request parse(ByteBuffer message) {
    message.getInt(); // the length
    Opcode opcode = Opcode.of(message.getInt());
    boolean truncates =
        opcode == Opcode.OPEN
            && message.limit() >= HEADER + Integer.BYTES
            && has(message.getInt(HEADER), O_TRUNC);
    return new Request(
            opcode,
            message.getLong(),
            message.getLong(),
            new Vfs.User(message.getInt(), message.getInt()),
            message.getInt(),
            truncates || opcode.isChange(),
            message)
        .skip(4);
  }

  int int32() {
    return body.getInt();
  }

  long int64() {
    return body.getLong();
  }

  Request skip(int bytes) {
    if (bytes > body.remaining()) {
      throw new BufferUnderflowException();
    }
    body.position(body.position() + bytes);
    return this;
  }

  ByteBuffer bytes(int count) {
    int start = body.position();
    skip(count);
    return body.slice(start, count);
  }

  /** The size of a read or a write. */
  int size() {
    int size = int32();
    if (size < 0 || size > FrangipaniClient.MOST_BYTES) {
      throw refusal(Errno.EINVAL, "the size is more than was agreed");
    }
    return size;
  }

  String name() {
    int start = body.position();
    int length = 0;
    while (body.get() != 0) {
      length++;
    }
    byte[] bytes = new byte[length];
    body.get(start, bytes);
    return NameBytes.decode(bytes);
  }

  FrangipaniException refusal(Errno errno, String why) {
    return errno.at(opcode.name(), why);
  }

  static boolean has(int flags, int flag) {
    return (flags & flag) != 0;
  }
}
