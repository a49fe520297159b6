package dev.troupe.raft.script;

/** A position in a string that is being parsed. */
final class Cursor {
  static final int END = -1;

  final String text;
  int at;

  Cursor(String text) {
    this.text = text;
  }

  int remaining() {
    return text.length() - at;
  }

  int peek() {
    return peek(0);
  }

  int peek(int ahead) {
    return ahead < remaining() ? text.charAt(at + ahead) : END;
  }

  int next() {
    return remaining() > 0 ? text.charAt(at++) : END;
  }

  boolean accept(String expected) {
    if (!text.startsWith(expected, at)) return false;
    at += expected.length();
    return true;
  }

  String since(int start) {
    return text.substring(start, at);
  }

  /** A decimal number of at most so many digits; 0 if there is none. */
  int digits(int most) {
    int number = 0;
    for (int i = 0; i < most && Ascii.isDigit(peek()); i++) number = number * 10 + next() - '0';
    return number;
  }

  /** A binary integer of 1 to 8 bytes, which must be there. */
  long binary(int size, boolean bigEndian, boolean signed) {
    long bits = 0;
    for (int i = 0; i < size; i++) bits |= (long) next() << (8 * (bigEndian ? size - 1 - i : i));
    int unused = 64 - 8 * size;
    return signed ? (bits << unused) >> unused : bits;
  }
}
