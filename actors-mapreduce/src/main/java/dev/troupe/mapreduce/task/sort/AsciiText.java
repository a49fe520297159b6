package dev.troupe.mapreduce.task.sort;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.ByteOrder;

/**
 * Gives up to eight letters of an ASCII text as one number, with the first letter in the lowest
 * byte. A word count does that for every word, and {@code charAt} then takes a twentieth of its
 * time. So where the JVM permits it, one read from the {@code String}'s own array takes all eight.
 */
final class AsciiText {

  /** The bits that no ASCII letter has. */
  private static final long HIGH_BITS = 0x8080808080808080L;

  /** Later JVMs warn of {@code sun.misc.Unsafe}. */
  private static final int LAST_SILENT_JAVA = 23;

  /** The compiler takes the components of a constant record for constants too. */
  private record Access(MethodHandle array, MethodHandle eightBytes, long base) {}

  /** Null if this JVM has none. */
  private static final Access ACCESS = access();

  private AsciiText() {}

  private static Access access() {
    if (Runtime.version().feature() > LAST_SILENT_JAVA
        || !System.getProperty("java.vm.name", "").endsWith("64-Bit Server VM")
        || !ByteOrder.LITTLE_ENDIAN.equals(ByteOrder.nativeOrder())) {
      return null;
    }
    try {
      Class<?> type = Class.forName("sun.misc.Unsafe");
      Field instance = type.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      Object unsafe = instance.get(null);
      Field value = String.class.getDeclaredField("value");
      Object place = type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, value);
      int base = type.getField("ARRAY_BYTE_BASE_OFFSET").getInt(null);
      // HotSpot pads an array to a multiple of 8 bytes, so an aligned read never leaves it.
      if (base % Long.BYTES != 0 || value.getType() != byte[].class) {
        return null;
      }
      MethodHandle array =
          MethodHandles.insertArguments(getter(unsafe, "getObject", Object.class), 1, place);
      return new Access(
          array.asType(methodType(byte[].class, String.class)),
          getter(unsafe, "getLong", long.class),
          base);
    } catch (ReflectiveOperationException | RuntimeException notPermitted) {
      return null;
    }
  }

  private static MethodHandle getter(Object unsafe, String name, Class<?> result)
      throws ReflectiveOperationException {
    return MethodHandles.lookup().bind(unsafe, name, methodType(result, Object.class, long.class));
  }

  /** Whether {@link #letters} reads the array. */
  static boolean isDirect() {
    return ACCESS != null;
  }

  /** Whether results of {@link #letters}, or'ed together, stand for their text. */
  static boolean isAscii(long letters) {
    return (letters & HIGH_BITS) == 0;
  }

  /**
   * The letters from {@code 8 * group} on, of which there must be one. The result fails {@link
   * #isAscii} if one of them is not ASCII.
   */
  static long letters(String text, int group) {
    int from = group * Long.BYTES;
    if (ACCESS == null) {
      return byCharAt(text, from);
    }
    long all;
    try {
      byte[] array = (byte[]) ACCESS.array().invokeExact(text);
      if (array.length != text.length() || from < 0 || from >= array.length) {
        return byCharAt(text, from); // It has two bytes for each letter, or charAt will throw.
      }
      all = (long) ACCESS.eightBytes().invokeExact((Object) array, ACCESS.base() + from);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
    return lowBytes(all, text.length() - from);
  }

  /** Takes a fixed number of steps: a loop as long as the word would be mispredicted each time. */
  static long byCharAt(String text, int from) {
    int last = text.length() - 1;
    long letters = 0;
    int all = text.charAt(from);
    for (int i = 0; i < Long.BYTES; i++) {
      char letter = text.charAt(Math.min(from + i, last));
      all |= letter;
      letters |= (long) letter << (8 * i);
    }
    return all < 0x80 ? lowBytes(letters, text.length() - from) : HIGH_BITS;
  }

  private static long lowBytes(long all, int count) {
    return all & (-1L >>> (8 * Math.max(0, Long.BYTES - count)));
  }
}
