package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** Messages over a socket: a mark, the length, and the bytes of a record. */
public final class Frames {

  /** So that anything else that gets into it is known for what it is. */
  private static final int MARK = 0x74726f75;

  /** Bytes of one message. */
  public static final int MAX = 64 << 20;

  private static final int HEAD = 2 * Integer.BYTES;

  private Frames() {}

  /** Writes records of one type. Safe for several threads. */
  public static final class Writer<T> {
    private final WritableByteChannel out;
    private final Codec<T> codec;
    private final ByteSink bytes = new ByteSink(MAX);

    public Writer(WritableByteChannel out, Class<T> type) {
      this(out, Codecs.<T>of(type));
    }

    public Writer(WritableByteChannel out, Codec<T> codec) {
      this.out = out;
      this.codec = codec;
    }

    public synchronized void write(T message) throws IOException {
      bytes.clear();
      codec.write(message, bytes);
      ByteBuffer frame = ByteBuffer.allocate(HEAD + bytes.length());
      frame.putInt(MARK).putInt(bytes.length()).put(bytes.array(), 0, bytes.length()).flip();
      while (frame.hasRemaining()) {
        out.write(frame);
      }
    }
  }

  /** Reads records of one type. */
  public static final class Reader<T> {
    private final ReadableByteChannel in;
    private final Codec<T> codec;
    private int max = MAX;

    public Reader(ReadableByteChannel in, Class<T> type) {
      this(in, Codecs.<T>of(type));
    }

    public Reader(ReadableByteChannel in, Codec<T> codec) {
      this.in = in;
      this.codec = codec;
    }

    /**
     * Waits for the next message.
     *
     * @throws EOFException if the other side has closed the socket
     * @throws BreachException if what comes is no message
     */
    public T read() throws IOException {
      ByteBuffer head = next(HEAD);
      int mark = head.getInt(0);
      int length = mark == MARK ? head.getInt(Integer.BYTES) : -1;
      if (length > max && length <= MAX) {
        throw new BreachException("its message has more than " + max + " bytes", null);
      } else if (length < 0 || length > MAX) {
        throw new BreachException("%08x is no beginning of a message".formatted(mark), null);
      }
      byte[] bytes = next(length).array();
      try {
        return codec.read(new ByteSource(bytes));
      } catch (RuntimeException e) {
        throw new BreachException("a message cannot be read: " + e, e);
      }
    }

    void limitTo(int bytes) {
      max = bytes;
    }

    private ByteBuffer next(int length) throws IOException {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      while (bytes.hasRemaining()) {
        if (in.read(bytes) < 0) {
          throw new EOFException();
        }
      }
      return bytes;
    }
  }

  /** The other side does not keep to the protocol. */
  static final class BreachException extends IOException {
    private static final long serialVersionUID = 1;

    BreachException(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
