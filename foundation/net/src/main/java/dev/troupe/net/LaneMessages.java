package dev.troupe.net;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoFormatException;
import dev.troupe.kryo.KryoMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;

/** Messages as frames: the length, the name of the receiver, and what Kryo makes of the message. */
record LaneMessages(KryoCodec codec, FrameBuffers buffers, int mostBytes) {

  /** Bytes of a frame's length, the longest name, and an array's length. */
  private static final int MAX_AROUND = Integer.BYTES + 256 + 5;

  /**
   * A frame, with its length before it.
   *
   * @throws KryoFormatException if the message cannot be written, or is too large
   */
  ByteBuf encode(String actor, KryoMessage message) {
    byte[] name = LaneText.bytes(actor);
    ByteBuf frame = Bulk.is(message) ? encodeInPlace(name, message) : null;
    return frame != null ? frame : encodeAndCopy(name, message);
  }

  /** Saves a copy of the data; null if no kept buffer is free, or the message does not fit. */
  private ByteBuf encodeInPlace(byte[] name, KryoMessage message) {
    ByteBuf frame =
        buffers.kept((int) Math.min(FrameBuffers.LARGE, Integer.BYTES + (long) mostBytes));
    if (frame == null) {
      return null;
    }
    try {
      int header = begin(frame, name, 0).writerIndex();
      ByteBuffer body = frame.nioBuffer(header, frame.writableBytes());
      codec.write(message, body);
      int size = header + body.position();
      frame.writerIndex(size).setInt(0, size - Integer.BYTES);
      // A small frame must not hold a large buffer while it waits for the socket.
      return size > FrameBuffers.SMALL ? frame.retain() : buffers.take(size).writeBytes(frame);
    } catch (BufferOverflowException tooLarge) {
      return null;
    } finally {
      frame.release();
    }
  }

  private ByteBuf encodeAndCopy(byte[] name, KryoMessage message) {
    return codec.write(
        message,
        (body, bodyLength) -> {
          int length = 1 + name.length + bodyLength;
          checkLength(message, length);
          return begin(buffers.take(Integer.BYTES + length), name, length)
              .writeBytes(body, 0, bodyLength);
        });
  }

  /**
   * A frame that ends with bytes of a file. Kryo ends a message whose last component is an empty
   * array with the varint 1, which is replaced by that of the real length plus 1.
   *
   * @throws KryoFormatException if the message cannot be written, or is too large
   */
  FileFrame encode(String actor, KryoMessage withEmptyArray, FileBytes tail) {
    byte[] body = codec.toBytes(withEmptyArray);
    ByteBuf head =
        begin(
            Unpooled.wrappedBuffer(new byte[body.length + MAX_AROUND]).clear(),
            LaneText.bytes(actor),
            0);
    head.writeBytes(body, 0, body.length - 1);
    int rest = tail.count() + 1;
    for (; rest >= 0x80; rest >>>= 7) {
      head.writeByte(rest | 0x80);
    }
    head.writeByte(rest);
    int length = head.readableBytes() - Integer.BYTES + tail.count();
    checkLength(withEmptyArray, length);
    return new FileFrame(ByteBuffer.wrap(ByteBufUtil.getBytes(head.setInt(0, length))), tail);
  }

  private void checkLength(KryoMessage message, int length) {
    if (length > mostBytes) {
      throw new KryoFormatException(
          "%s takes %s bytes, more than %s.max-message-bytes"
              .formatted(message.getClass().getName(), length, LaneLimits.PATH));
    }
  }

  private static ByteBuf begin(ByteBuf frame, byte[] name, int length) {
    return frame.writeInt(length).writeByte(name.length).writeBytes(name);
  }

  /**
   * The message in a frame whose name has been read.
   *
   * @throws KryoFormatException if there is none
   */
  Object decode(ByteBuf frame) {
    return frame instanceof FrameBuffers.Kept
        ? LentBytes.decode(frame, () -> codec.read(frame.nioBuffer()))
        : codec.read(frame.nioBuffer());
  }
}
