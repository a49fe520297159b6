package dev.troupe.net;

import com.esotericsoftware.kryo.io.ByteBufferInput;
import com.esotericsoftware.kryo.io.Input;
import io.netty.buffer.ByteBuf;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Bytes of a message that may still be in the buffer into which the lane's socket has read them.
 * The lane gets that buffer back when they are closed, or collected after a message was dropped.
 */
@InternalApi
public final class LentBytes implements AutoCloseable {
  private static final Cleaner DROPPED = Cleaner.create();

  /** The frame that this thread decodes. */
  private static final ThreadLocal<ByteBuf> FRAME = new ThreadLocal<>();

  private final ByteBuffer bytes;

  /** Null for an array. */
  private final Cleaner.Cleanable loan;

  /** Bytes that need not be given back. */
  public LentBytes(byte[] array) {
    this.bytes = ByteBuffer.wrap(array);
    this.loan = null;
  }

  private LentBytes(ByteBuffer bytes, Runnable giveBack) {
    this.bytes = bytes;
    this.loan = DROPPED.register(this, giveBack);
  }

  static Object decode(ByteBuf frame, Supplier<Object> message) {
    FRAME.set(frame);
    try {
      return message.get();
    } finally {
      FRAME.set(null);
    }
  }

  /** The next bytes of a serializer's input, which must have so many; copied if need be. */
  public static LentBytes read(Input input, int count) {
    if (input instanceof ByteBufferInput direct && FRAME.get() instanceof FrameBuffers.Kept frame) {
      ByteBuffer bytes = direct.getByteBuffer().slice(input.position(), count);
      if (frame.lend()) {
        input.setPosition(input.position() + count);
        return new LentBytes(bytes, frame::endLoan);
      }
    }
    return new LentBytes(input.readBytes(count));
  }

  /** A view of all bytes. Close them after its last use, and not before. */
  public ByteBuffer buffer() {
    return bytes.slice();
  }

  /** The bytes in an array that outlasts the loan. */
  public byte[] toArray() {
    if (loan == null) {
      return bytes.array();
    }
    byte[] copy = new byte[bytes.limit()];
    try {
      bytes.get(0, copy);
    } finally {
      Reference.reachabilityFence(this);
    }
    return copy;
  }

  @Override
  public void close() {
    try {
      if (loan != null) {
        loan.clean();
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }
}
