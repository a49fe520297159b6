package dev.troupe.mapreduce.task.scan;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Searches eight bytes at once. A <em>mark</em> is the high bit of a byte in such a word. */
public final class EightBytes {

  public static final long MARKS = 0x8080808080808080L;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private EightBytes() {}

  public static long at(byte[] bytes, int index) {
    return (long) WORDS.get(bytes, index);
  }

  /** Marks the bytes that are this character of ASCII. */
  public static long equal(long word, int character) {
    long difference = word ^ (character * 0x0101010101010101L);
    return ~(((difference & ~MARKS) + ~MARKS) | difference) & MARKS;
  }

  /** One bit for each mark, the first byte's at the lowest place. */
  static long bits(long marks) {
    return ((marks >>> 7) * 0x0102040810204080L) >>> 56;
  }

  /** The index of the first marked byte. */
  public static int first(long marks) {
    return Long.numberOfTrailingZeros(marks) >>> 3;
  }
}
