package dev.troupe.replicated.machine;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The kinds of rows in a {@link KeyValueStore}. A key is the kind's letter, a name and a number.
 */
enum Table {
  BLOB_PARTS('b'),
  CLAIMS('c'),
  FEEDS('d'),
  EVENTS('e'),
  FENCED_WRITERS('f'),
  GENERATIONS('g'),
  HEADS('h'),
  INDEX('i'),
  FEED_HEADS('j'),
  LEASES('l'),
  ERASURES('n'),
  /** Its keys are the letter and the name, so that they sort by name. */
  ROWS('r'),
  SNAPSHOTS('s'),
  UNFINISHED_BLOBS('u'),
  /** Its keys are the letter, a time and the key of a row. */
  EXPIRIES('x');

  private final byte letter;

  Table(char letter) {
    this.letter = (byte) letter;
  }

  /** The name's length stands first, so that no name's rows lie among another's. */
  byte[] key(byte[] name, long number) {
    return ByteBuffer.allocate(1 + Integer.BYTES + name.length + Long.BYTES)
        .put(letter)
        .putInt(name.length)
        .put(name)
        .putLong(number)
        .array();
  }

  byte[] key(String name) {
    return key(name.getBytes(StandardCharsets.UTF_8), 0);
  }

  byte[] key(long name, long number) {
    return key(ByteBuffer.allocate(Long.BYTES).putLong(name).array(), number);
  }

  byte[] begin() {
    return new byte[] {letter};
  }

  byte[] end() {
    return new byte[] {(byte) (letter + 1)};
  }

  static long numberOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
  }
}
