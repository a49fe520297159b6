package dev.troupe.mapreduce.task.sort;

/**
 * Keys and values as buffers and segments hold them: a head of 1 to 5 bytes, then the bytes. The
 * head is twice the length, plus one for a key, in groups of seven bits with the lowest first.
 */
final class Items {

  static final int KEY = 1;
  static final int VALUE = 0;

  /** Up to this length a loop copies faster than a call of {@code arraycopy}. */
  private static final int SHORT = 4;

  private Items() {}

  /** Bytes of the head of an item of this length. */
  static int headSize(int length) {
    return length < 0x40 ? 1 : (39 - Integer.numberOfLeadingZeros(length)) / 7;
  }

  /** Bytes of an item of this length, with its head. */
  static int size(int length) {
    return headSize(length) + length;
  }

  /** Writes an item at this place, and returns its end. */
  static int put(byte[] into, int place, int kind, byte[] bytes, int offset, int length) {
    int at = place;
    int head = (length << 1) | kind;
    while ((head & ~0x7f) != 0) {
      into[at++] = (byte) (head | 0x80);
      head >>>= 7;
    }
    into[at++] = (byte) head;
    if (length > SHORT) {
      System.arraycopy(bytes, offset, into, at, length);
    } else {
      for (int i = 0; i < length; i++) {
        into[at + i] = bytes[offset + i];
      }
    }
    return at + length;
  }

  /** The length of the item that begins at this place. */
  static int length(byte[] items, int place) {
    // Most heads have one or two bytes, for which entering a loop costs more than running it.
    int first = items[place];
    if (first >= 0) {
      return first >>> 1;
    }
    int second = items[place + 1];
    return second >= 0 ? (second << 6) | ((first & 0x7f) >>> 1) : lengthOfLarge(items, place);
  }

  private static int lengthOfLarge(byte[] items, int place) {
    int at = place;
    int part = items[at];
    int head = part & 0x7f;
    for (int shift = 7; part < 0; shift += 7) {
      part = items[++at];
      head |= (part & 0x7f) << shift;
    }
    return head >>> 1;
  }

  static boolean isKey(byte[] items, int place) {
    return (items[place] & KEY) != 0;
  }
}
