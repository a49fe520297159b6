package dev.troupe.gfs.common;

import java.nio.charset.StandardCharsets;

/** Reads what a {@link Packer} has written. */
public final class Unpacker {
  private final byte[] bytes;
  private int at;

  public Unpacker(byte[] bytes) {
    this.bytes = bytes;
  }

  public int position() {
    return at;
  }

  public void skip(int count) {
    at += count;
  }

  public boolean isAtEnd() {
    return at == bytes.length;
  }

  public long number() {
    byte next = bytes[at++];
    long value = next & 0x7F;
    for (int shift = 7; next < 0; shift += 7) {
      next = bytes[at++];
      value |= (long) (next & 0x7F) << shift;
    }
    return value;
  }

  public int count() {
    byte first = bytes[at];
    if (first < 0) {
      return (int) number();
    }
    at++;
    return first;
  }

  public long signed() {
    long value = number();
    return (value >>> 1) ^ -(value & 1);
  }

  public long wide() {
    long value = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      value = (value << 8) | (bytes[at++] & 0xFF);
    }
    return value;
  }

  public String text() {
    int length = count();
    at += length;
    return decode(bytes, at - length, at);
  }

  public void copyTo(byte[] target, int from, int to) {
    // Most rows differ from the one before in a byte or two, for which a call costs too much.
    if (to - from == 1) {
      target[from] = bytes[at];
    } else {
      System.arraycopy(bytes, at, target, from, to - from);
    }
    at += to - from;
  }

  public static String decode(byte[] encoded) {
    return decode(encoded, 0, encoded.length);
  }

  private static String decode(byte[] encoded, int from, int to) {
    int at = from;
    while (at < to && encoded[at] >= 0) {
      at++;
    }
    String ascii =
        at == from ? "" : new String(encoded, from, at - from, StandardCharsets.ISO_8859_1);
    if (at == to) {
      return ascii;
    }
    StringBuilder text = new StringBuilder(ascii);
    while (at < to) {
      int c = encoded[at++] & 0xFF;
      if (c >= 0xE0) {
        c = ((c & 0x0F) << 6) | (encoded[at++] & 0x3F);
        c = (c << 6) | (encoded[at++] & 0x3F);
      } else if (c >= 0xC0) {
        c = ((c & 0x1F) << 6) | (encoded[at++] & 0x3F);
      }
      text.append((char) c);
    }
    return text.toString();
  }
}
