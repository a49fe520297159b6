package dev.troupe.raft.kv.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** Redis' packed sequences: listpack, ziplist and intset. Damage gives an unchecked exception. */
final class Packed {
  private static final int END = 0xff;
  private static final int LISTPACK_HEAD = 6;
  private static final int ZIPLIST_HEAD = 10;
  private static final int STRING_32 = 0xf0;
  private static final int INT_64 = 0xf4;

  private Packed() {}

  static List<byte[]> listpack(byte[] bytes) {
    ByteBuffer in = little(bytes).position(LISTPACK_HEAD);
    List<byte[]> elements = new ArrayList<>();
    for (int head = in.get() & 0xff; head != END; head = in.get() & 0xff) {
      int start = in.position() - 1;
      elements.add(listpackElement(in, head));
      in.position(in.position() + backLengthBytes(in.position() - start));
    }
    return elements;
  }

  private static byte[] listpackElement(ByteBuffer in, int head) {
    if (head < 0x80) {
      return digits(head);
    } else if (head < 0xc0) {
      return take(in, head & 0x3f);
    } else if (head < 0xe0) {
      return digits((((head << 8) | (in.get() & 0xff)) << 19) >> 19); // 13 bits, signed
    } else if (head < STRING_32) {
      return take(in, ((head & 0x0f) << 8) | (in.get() & 0xff));
    }
    return switch (head) {
      case STRING_32 -> take(in, in.getInt());
      case 0xf1, 0xf2, 0xf3 -> integer(in, head - 0xef);
      case INT_64 -> integer(in, Long.BYTES);
      default -> throw new IllegalArgumentException("no element of a listpack");
    };
  }

  /** Each element is followed by its length, in groups of seven bits. */
  private static int backLengthBytes(int length) {
    return length <= 127
        ? 1
        : length < 16_383 ? 2 : length < 2_097_151 ? 3 : length < 268_435_455 ? 4 : 5;
  }

  /** A listpack of byte arrays and Longs. */
  static byte[] toListpack(List<Object> elements) {
    RdbOutput body = new RdbOutput();
    for (Object element : elements) {
      int start = body.size();
      if (element instanceof byte[] string) {
        body.write(STRING_32);
        body.little(string.length, Integer.BYTES);
        body.writeBytes(string);
      } else if ((Long) element >>> 7 == 0) {
        body.little((Long) element, 1);
      } else {
        body.write(INT_64);
        body.little((Long) element, Long.BYTES);
      }
      int length = body.size() - start;
      for (int groups = backLengthBytes(length), i = groups - 1; i >= 0; i--) {
        body.write(((length >> (7 * i)) & 0x7f) | (i == groups - 1 ? 0 : 0x80));
      }
    }
    ByteBuffer out = ByteBuffer.allocate(LISTPACK_HEAD + body.size() + 1);
    out.order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(out.capacity()).putShort((short) Math.min(elements.size(), 0xffff));
    return out.put(body.toByteArray()).put((byte) END).array();
  }

  static List<byte[]> ziplist(byte[] bytes) {
    ByteBuffer in = little(bytes).position(ZIPLIST_HEAD);
    List<byte[]> elements = new ArrayList<>();
    for (int before = in.get() & 0xff; before != END; before = in.get() & 0xff) {
      if (before == 0xfe) {
        in.getInt(); // the long form of the last element's length
      }
      elements.add(ziplistElement(in, in.get() & 0xff));
    }
    return elements;
  }

  private static byte[] ziplistElement(ByteBuffer in, int head) {
    if (head < 0x40) {
      return take(in, head);
    } else if (head < 0x80) {
      return take(in, ((head & 0x3f) << 8) | (in.get() & 0xff));
    } else if (head > 0xf0 && head < 0xfe) {
      return digits(head - 0xf1);
    }
    return switch (head) {
      case 0x80 -> take(in, Integer.reverseBytes(in.getInt()));
      case 0xfe -> integer(in, 1);
      case 0xc0 -> integer(in, 2);
      case 0xf0 -> integer(in, 3);
      case 0xd0 -> integer(in, 4);
      case 0xe0 -> integer(in, 8);
      default -> throw new IllegalArgumentException("no element of a ziplist");
    };
  }

  static List<byte[]> intset(byte[] bytes) {
    ByteBuffer in = little(bytes);
    int width = in.getInt();
    if ((width != 2 && width != 4 && width != 8) || (long) in.getInt() * width != in.remaining()) {
      throw new IllegalArgumentException("no intset");
    }
    List<byte[]> elements = new ArrayList<>();
    while (in.hasRemaining()) {
      elements.add(integer(in, width));
    }
    return elements;
  }

  private static byte[] integer(ByteBuffer in, int bytes) {
    long number = 0;
    for (int i = 0; i < bytes; i++) {
      number = (number >>> 8) | ((long) in.get() << 56);
    }
    return digits(number >> (Long.SIZE - 8 * bytes));
  }

  static byte[] digits(long number) {
    return Long.toString(number).getBytes(ISO_8859_1);
  }

  static byte[] take(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static ByteBuffer little(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
