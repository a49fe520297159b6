package dev.troupe.mapreduce.task.type;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** A range of an array that is read from its beginning to its end. */
public final class ByteSource {

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private byte[] array = {};
  private int position;
  private int end;

  public ByteSource() {}

  public ByteSource(byte[] bytes) {
    set(bytes, 0, bytes.length);
  }

  /** Reads this range from now on. */
  public void set(byte[] bytes, int offset, int length) {
    array = bytes;
    position = offset;
    end = offset + length;
  }

  public int remaining() {
    return end - position;
  }

  /** Of the next byte in {@link #array()}. */
  int position() {
    return position;
  }

  void backTo(int earlier) {
    position = earlier;
  }

  /** The next byte, from 0 to 255. */
  public int next() {
    return array[advance(1)] & 0xff;
  }

  public long nextLong() {
    int at = advance(8);
    return (long) LONG.get(array, at);
  }

  /** Where so many bytes begin in {@link #array()}; the next read is behind them. */
  public int advance(int count) {
    if (count < 0 || count > end - position) {
      throw tooShort(count);
    }
    int at = position;
    position += count;
    return at;
  }

  private IllegalArgumentException tooShort(int count) {
    return new IllegalArgumentException(
        "%s bytes are wanted where %s are left".formatted(count, end - position));
  }

  public byte[] array() {
    return array;
  }
}
