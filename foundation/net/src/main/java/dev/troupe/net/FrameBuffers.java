package dev.troupe.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Memory outside the heap for the frames of one lane. Netty's allocators give the memory of large
 * buffers back to the operating system as soon as those are released, and a page fault for each 4
 * KB of a frame costs more than all its copies. So a few large buffers are kept.
 */
final class FrameBuffers {

  /** A piece of a file, and what messages have around it. */
  static final int LARGE = (1 << 20) + (16 << 10);

  /** Up to this size Netty's pool does well. */
  static final int SMALL = 64 << 10;

  /** Two windows of a writer of GFS. */
  static final int MAX_KEPT = 16;

  /** So many more may be held as {@link LentBytes}, so slow readers leave the others free. */
  static final int MAX_LENT = 16;

  // Guarded by this. The last one released is the likeliest to be in the processor's cache.
  private final Deque<ByteBuffer> idle = new ArrayDeque<>();
  private int made;
  private int lent;

  /** An empty buffer for exactly so many bytes. */
  ByteBuf take(int size) {
    ByteBuf kept = size > SMALL && size <= LARGE ? kept(size) : null;
    return kept != null ? kept : PooledByteBufAllocator.DEFAULT.directBuffer(size, size);
  }

  /** An empty one of the kept buffers, for up to {@link #LARGE} bytes; null if all are in use. */
  synchronized ByteBuf kept(int size) {
    if (idle.isEmpty() && made < MAX_KEPT + lent) {
      idle.push(ByteBuffer.allocateDirect(LARGE));
      made++;
    }
    return idle.isEmpty() ? null : new Kept(idle.pop(), size).clear();
  }

  private synchronized void giveBack(ByteBuffer memory) {
    idle.push(memory);
  }

  final class Kept extends UnpooledDirectByteBuf {
    private final ByteBuffer memory;

    Kept(ByteBuffer memory, int size) {
      super(PooledByteBufAllocator.DEFAULT, memory.slice(0, size), size);
      this.memory = memory;
    }

    /** Keeps the memory until {@link #endLoan}; false if too much is lent. */
    boolean lend() {
      synchronized (FrameBuffers.this) {
        if (lent == MAX_LENT) {
          return false;
        }
        lent++;
      }
      retain();
      return true;
    }

    void endLoan() {
      release();
      synchronized (FrameBuffers.this) {
        lent--;
      }
    }

    @Override
    protected void deallocate() {
      super.deallocate();
      giveBack(memory);
    }
  }
}
