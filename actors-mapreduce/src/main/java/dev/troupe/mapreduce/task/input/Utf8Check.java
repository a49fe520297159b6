package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.scan.EightBytes;

/** Checks UTF-8 without decoding it, which the JDK cannot do. */
public final class Utf8Check {

  private Utf8Check() {}

  /** Whether the bytes are well formed by table 3-7 of the Unicode Standard. */
  public static boolean isValid(byte[] bytes, int from, int length) {
    int end = from + length;
    int at = from;
    while (at < end) {
      if (at + Long.BYTES <= end && (EightBytes.at(bytes, at) & EightBytes.MARKS) == 0) {
        at += Long.BYTES;
        continue;
      } else if (bytes[at] >= 0) {
        at++;
        continue;
      }
      int first = bytes[at] & 0xff;
      int size = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
      if (first < 0xc2 || first > 0xf4 || at + size > end) {
        return false;
      }
      // The second byte rules out overlong forms, surrogates and what lies beyond U+10FFFF.
      int second = bytes[at + 1] & 0xff;
      int min = first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80;
      int max = first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf;
      if (second < min || second > max) {
        return false;
      }
      for (int i = 2; i < size; i++) {
        if ((bytes[at + i] & 0xc0) != 0x80) {
          return false;
        }
      }
      at += size;
    }
    return true;
  }
}
