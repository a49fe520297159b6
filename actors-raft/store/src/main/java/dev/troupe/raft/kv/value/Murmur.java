package dev.troupe.raft.kv.value;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The 32-bit MurmurHash3 with seed 0, which orders keys and members alike on all machines. */
public final class Murmur {
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private Murmur() {}

  public static int hash(byte[] bytes, int offset, int length) {
    int h = 0;
    int end = offset + (length & ~3);
    for (int i = offset; i < end; i += 4) {
      h = Integer.rotateLeft(h ^ scramble((int) INT.get(bytes, i)), 13) * 5 + 0xe6546b64;
    }
    int tail = 0;
    for (int i = offset + length - 1; i >= end; i--) {
      tail = (tail << 8) | (bytes[i] & 0xff);
    }
    h ^= scramble(tail) ^ length;
    h = (h ^ (h >>> 16)) * 0x85ebca6b;
    h = (h ^ (h >>> 13)) * 0xc2b2ae35;
    return h ^ (h >>> 16);
  }

  private static int scramble(int k) {
    return Integer.rotateLeft(k * 0xcc9e2d51, 15) * 0x1b873593;
  }
}
