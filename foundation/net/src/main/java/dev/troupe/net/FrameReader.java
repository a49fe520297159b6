package dev.troupe.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;

/**
 * Cuts what comes out of a socket into frames: four bytes for the length, then so many bytes. An
 * empty one is a heartbeat. A frame that is not there yet is put together in a buffer of its own
 * size.
 */
abstract class FrameReader extends ChannelInboundHandlerAdapter {

  /** Most bytes of one read between frames, and most reads before other sockets are served. */
  private static final int READ = 16 << 10;

  private static final int READS = 16;

  private final FrameBuffers buffers;
  private ByteBuf rest; // of the frame, into which the socket reads just now; else null
  private int lengthBytes; // of the next frame's length, that have been read
  private int length;
  private ByteBuf frame; // null while a length is being read
  private boolean ended;

  FrameReader(FrameBuffers buffers) {
    this.buffers = buffers;
  }

  /**
   * Has the socket read the rest of a frame into that frame's buffer, which saves a copy. No
   * handler before this one may keep or change what is read.
   */
  final RecvByteBufAllocator readingInPlace() {
    return new DefaultMaxMessagesRecvByteBufAllocator(READS) {
      @Override
      public MaxMessageHandle newHandle() {
        return new MaxMessageHandle() {
          @Override
          public int guess() {
            return READ;
          }

          @Override
          public ByteBuf allocate(ByteBufAllocator allocator) {
            rest =
                frame == null
                    ? null
                    : frame.retainedSlice(frame.writerIndex(), frame.writableBytes()).clear();
            return rest == null ? super.allocate(allocator) : rest;
          }
        };
      }
    };
  }

  /** Most bytes of the next frame. */
  abstract int maxBytes();

  /** A whole frame; valid during the call. */
  abstract void onFrame(ChannelHandlerContext context, ByteBuf bytes);

  /** The next frame would be larger than it may be. */
  abstract void onBadLength(ChannelHandlerContext context, long bytes);

  /** Nothing that comes from now on is looked at. */
  final void end(ChannelHandlerContext context) {
    ended = true;
    Outbound.close(context);
  }

  final boolean isEnded() {
    return ended;
  }

  @Override
  public final void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf in = (ByteBuf) message;
    try {
      while (!ended && in.isReadable()) {
        if (frame != null) {
          fill(context, in);
        } else if (readLength(in)) {
          start(context, in);
        }
      }
    } finally {
      in.release();
    }
  }

  private boolean readLength(ByteBuf in) {
    while (lengthBytes < Integer.BYTES && in.isReadable()) {
      length = length << Byte.SIZE | in.readUnsignedByte();
      lengthBytes++;
    }
    return lengthBytes == Integer.BYTES;
  }

  private void start(ChannelHandlerContext context, ByteBuf in) {
    int size = length;
    length = 0;
    lengthBytes = 0;
    if (size == 0) {
      return; // a heartbeat
    }
    if (size < 0 || size > maxBytes()) {
      onBadLength(context, Integer.toUnsignedLong(size));
    } else if (in.readableBytes() >= size) {
      onFrame(context, in.readSlice(size));
    } else {
      frame = buffers.take(size);
    }
  }

  @SuppressWarnings("ReferenceEquality") // equals would compare the bytes
  private void fill(ChannelHandlerContext context, ByteBuf in) {
    if (in == rest) {
      frame.writerIndex(frame.writerIndex() + in.readableBytes());
      in.skipBytes(in.readableBytes());
    } else {
      in.readBytes(frame, Math.min(in.readableBytes(), frame.writableBytes()));
    }
    if (!frame.isWritable()) {
      ByteBuf whole = frame;
      frame = null;
      try {
        onFrame(context, whole);
      } finally {
        whole.release();
      }
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (frame != null) {
      frame.release();
      frame = null;
    }
  }
}
