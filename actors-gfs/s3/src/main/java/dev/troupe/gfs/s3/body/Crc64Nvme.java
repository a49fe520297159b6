package dev.troupe.gfs.s3.body;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** CRC-64/NVME, which the JDK lacks. It takes eight bytes a step, with a table for each. */
final class Crc64Nvme implements Digest {
  static final long POLYNOMIAL = 0x9A6C9329AC4BC9B5L;
  private static final long[] TABLES = tables();

  private long state = -1;

  private static long[] tables() {
    long[] tables = new long[Long.BYTES * 256];
    for (int at = 0; at < tables.length; at++) {
      long value = at < 256 ? at : tables[at - 256];
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        value = (value >>> 1) ^ ((value & 1) * POLYNOMIAL);
      }
      tables[at] = value;
    }
    return tables;
  }

  @Override
  public void update(ByteBuffer bytes) {
    long crc = state;
    bytes.order(ByteOrder.LITTLE_ENDIAN);
    while (bytes.remaining() >= Long.BYTES) {
      long word = crc ^ bytes.getLong();
      crc = 0;
      for (int at = 0; at < Long.BYTES; at++) {
        crc ^= TABLES[(7 - at) * 256 + ((int) (word >>> (8 * at)) & 0xFF)];
      }
    }
    while (bytes.hasRemaining()) {
      crc = (crc >>> 8) ^ TABLES[((int) crc ^ bytes.get()) & 0xFF];
    }
    state = crc;
  }

  @Override
  public byte[] finish() {
    return ByteBuffer.allocate(Long.BYTES).putLong(~state).array();
  }
}
