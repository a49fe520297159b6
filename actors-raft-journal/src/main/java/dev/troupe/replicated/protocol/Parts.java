package dev.troupe.replicated.protocol;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;

/** Bytes in parts of one size, but for the last. */
public record Parts(byte[] whole, int size) {

  public int count() {
    return (whole.length - 1) / size + 1;
  }

  public byte[] get(int part) {
    return Arrays.copyOfRange(whole, part * size, (int) Math.min(whole.length, (part + 1L) * size));
  }

  public static byte[] join(Collection<byte[]> parts) {
    ByteBuffer whole = ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
    parts.forEach(whole::put);
    return whole.array();
  }
}
