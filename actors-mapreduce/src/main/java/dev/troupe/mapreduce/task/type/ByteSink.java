package dev.troupe.mapreduce.task.type;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Bytes that grow up to a bound; used again and again, so that a pair costs no object. */
public final class ByteSink {

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final int max;
  private byte[] array;
  private int length;

  /** Takes at most so many bytes; more are refused with a {@link TooLargeException}. */
  public ByteSink(int max) {
    this.max = max;
    array = new byte[Math.min(256, max)];
  }

  /** The bytes so far are the first {@link #length()} of this array, until the next one comes. */
  public byte[] array() {
    return array;
  }

  public int length() {
    return length;
  }

  public void clear() {
    length = 0;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(array, length);
  }

  public void put(int b) {
    int at = reserve(1);
    array[at] = (byte) b;
  }

  public void put(byte[] bytes, int offset, int count) {
    int at = reserve(count);
    System.arraycopy(bytes, offset, array, at, count);
  }

  /** Eight bytes, the highest first. */
  public void putLong(long value) {
    int at = reserve(8);
    LONG.set(array, at, value);
  }

  /** Makes space for so many bytes, which the caller sets in {@link #array()} from there on. */
  public int reserve(int count) {
    int at = length;
    if (count > array.length - at) {
      grow(count);
    }
    length = at + count;
    return at;
  }

  /** Gives back the last bytes of what was reserved. */
  public void cutTo(int newLength) {
    length = newLength;
  }

  private void grow(int count) {
    long needed = (long) length + count;
    if (needed > max) {
      throw new TooLargeException(max);
    }
    array = Arrays.copyOf(array, (int) Math.min(max, Math.max(needed, 2L * array.length)));
  }
}
