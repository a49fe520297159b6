package dev.troupe.gfs.common;

import java.util.Arrays;

/** Writes the rows of a {@code PackedTable}, which {@link Unpacker} reads. */
public final class Packer {
  private byte[] bytes;
  private int length;

  public Packer() {
    this(48);
  }

  public Packer(int capacity) {
    bytes = new byte[capacity];
  }

  /** Seven bits a byte, the lowest first. */
  public Packer number(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
    return this;
  }

  /** Short for numbers near zero on either side. */
  public Packer signed(long value) {
    return number((value << 1) ^ (value >> 63));
  }

  /** Eight bytes, the highest first: these sort like the numbers, and neighbours share most. */
  public Packer wide(long value) {
    reserve(8);
    for (int shift = 56; shift >= 0; shift -= 8) {
      bytes[length++] = (byte) (value >>> shift);
    }
    return this;
  }

  public Packer text(String text) {
    byte[] encoded = encode(text);
    return number(encoded.length).copy(encoded, 0, encoded.length);
  }

  /** Adds bytes as they are. */
  public Packer copy(byte[] source, int from, int to) {
    reserve(to - from);
    System.arraycopy(source, from, bytes, length, to - from);
    length += to - from;
    return this;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  /** Each char by itself in the form of UTF-8, so that the bytes sort as the strings do. */
  public static byte[] encode(String text) {
    int size = text.length();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      size += c < 0x80 ? 0 : c < 0x800 ? 1 : 2;
    }
    byte[] encoded = new byte[size];
    int at = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        encoded[at++] = (byte) c;
        continue;
      }
      if (c < 0x800) {
        encoded[at++] = (byte) (0xC0 | (c >> 6));
      } else {
        encoded[at++] = (byte) (0xE0 | (c >> 12));
        encoded[at++] = (byte) (0x80 | ((c >> 6) & 0x3F));
      }
      encoded[at++] = (byte) (0x80 | (c & 0x3F));
    }
    return encoded;
  }

  private void reserve(int more) {
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * bytes.length));
    }
  }
}
