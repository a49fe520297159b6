package dev.troupe.net;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoFormatException;
import dev.troupe.kryo.KryoMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;

/** Messages as frames: the length, the name of the receiver, and what Kryo makes of the message. */
record LaneMessages(KryoCodec codec, int mostBytes) {

  /**
   * A frame, with its length before it.
   *
   * @throws KryoFormatException if the message cannot be written, or is too large
   */
  ByteBuf encode(String actor, KryoMessage message) {
    byte[] name = LaneText.bytes(actor);
    return codec.write(
        message,
        (body, bodyLength) -> {
          int length = 1 + name.length + bodyLength;
          if (length > mostBytes) {
            throw new KryoFormatException(
                "%s takes %s bytes, more than %s.max-message-bytes"
                    .formatted(message.getClass().getName(), length, LaneLimits.PATH));
          }
          return PooledByteBufAllocator.DEFAULT
              .directBuffer(Integer.BYTES + length)
              .writeInt(length)
              .writeByte(name.length)
              .writeBytes(name)
              .writeBytes(body, 0, bodyLength);
        });
  }

  /**
   * The message in a frame whose name has been read.
   *
   * @throws KryoFormatException if there is none
   */
  Object decode(ByteBuf frame) {
    return codec.read(frame.nioBuffer());
  }
}
