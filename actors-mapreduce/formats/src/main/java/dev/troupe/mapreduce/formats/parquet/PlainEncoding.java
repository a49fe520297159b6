package dev.troupe.mapreduce.formats.parquet;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Parquet's numbers in an array of bytes. A byte array follows its length, which is an int. */
final class PlainEncoding {
  static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private PlainEncoding() {}

  static int intAt(byte[] bytes, int at) {
    return (int) INT.get(bytes, at);
  }

  /** The number of four or eight bytes. */
  static long numberAt(byte[] bytes, int at, int width) {
    return width == Long.BYTES ? (long) LONG.get(bytes, at) : intAt(bytes, at);
  }
}
