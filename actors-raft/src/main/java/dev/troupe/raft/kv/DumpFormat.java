package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A string as Redis' DUMP and RESTORE have it: a type, the value in RDB encoding (plain, as an
 * integer, or compressed by LZF), the RDB version, and a CRC-64 of all that.
 */
final class DumpFormat {

  private static final byte STRING = 0;
  private static final short VERSION = 9; // Redis 5 and later read it; strings are alike in all
  private static final int FOOTER = Short.BYTES + Long.BYTES;
  private static final int LENGTH_14 = 0x40;
  private static final int LENGTH_32 = 0x80;
  private static final int INT_8 = 0xc0;
  private static final int INT_16 = 0xc1;
  private static final int INT_32 = 0xc2;
  private static final int LZF = 0xc3;
  private static final long JONES_POLYNOMIAL = 0x95ac9329ac4bc9b5L;
  private static final long[] CRC = new long[256];

  static {
    for (int i = 0; i < CRC.length; i++) {
      long crc = i;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ JONES_POLYNOMIAL;
      }
      CRC[i] = crc;
    }
  }

  private DumpFormat() {}

  static byte[] write(byte[] value) {
    ByteBuffer out = ByteBuffer.allocate(2 + Integer.BYTES + value.length + FOOTER);
    out.put(STRING).put((byte) LENGTH_32).putInt(value.length).put(value);
    out.order(ByteOrder.LITTLE_ENDIAN).putShort(VERSION);
    return out.putLong(crc(out.array())).array();
  }

  static byte[] read(byte[] dump, int maxValueBytes) throws CommandException {
    ByteBuffer in = ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN);
    if (dump.length <= FOOTER || in.getLong(dump.length - Long.BYTES) != crc(dump)) {
      throw new CommandException("ERR DUMP payload version or checksum are wrong");
    }
    if (in.limit(dump.length - FOOTER).get() != STRING) {
      throw new CommandException("ERR Bad data format: the store holds strings only");
    }
    try {
      byte[] value = value(in, maxValueBytes);
      if (in.hasRemaining()) {
        throw badFormat();
      }
      return value;
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw badFormat();
    }
  }

  private static byte[] value(ByteBuffer in, int most) throws CommandException {
    int head = in.get() & 0xff;
    return switch (head) {
      case INT_8 -> digits(in.get());
      case INT_16 -> digits(in.getShort());
      case INT_32 -> digits(in.getInt());
      case LZF -> expand(in, most);
      default -> {
        byte[] value = new byte[length(head, in, most)];
        in.get(value);
        yield value;
      }
    };
  }

  private static byte[] digits(int number) {
    return Integer.toString(number).getBytes(ISO_8859_1);
  }

  private static int length(int head, ByteBuffer in, int most) throws CommandException {
    if (head > LENGTH_32) {
      throw badFormat();
    }
    int length = head;
    if (head == LENGTH_32) {
      length = Integer.reverseBytes(in.getInt());
    } else if (head >= LENGTH_14) {
      length = (head - LENGTH_14) << 8 | in.get() & 0xff;
    }
    if (length < 0 || length > most) {
      throw Limits.over("value", "max-value-bytes", most);
    }
    return length;
  }

  /** A control byte begins a run of literal bytes, or a reference to earlier output. */
  private static byte[] expand(ByteBuffer in, int most) throws CommandException {
    int compressed = length(in.get() & 0xff, in, most);
    byte[] out = new byte[length(in.get() & 0xff, in, most)];
    if (compressed != in.remaining()) {
      throw badFormat();
    }
    int at = 0;
    while (at < out.length) {
      int control = in.get() & 0xff;
      int run = control >> 5;
      if (run == 0) {
        in.get(out, at, control + 1);
        at += control + 1;
      } else {
        int end = at + 2 + run + (run == 7 ? in.get() & 0xff : 0);
        int distance = 1 + ((control & 0x1f) << 8 | in.get() & 0xff);
        for (; at < end; at++) {
          out[at] = out[at - distance];
        }
      }
    }
    return out;
  }

  private static long crc(byte[] dump) {
    long crc = 0;
    for (int i = 0; i < dump.length - Long.BYTES; i++) {
      crc = CRC[(int) (crc ^ dump[i]) & 0xff] ^ crc >>> 8;
    }
    return crc;
  }

  private static CommandException badFormat() {
    return new CommandException("ERR Bad data format");
  }
}
