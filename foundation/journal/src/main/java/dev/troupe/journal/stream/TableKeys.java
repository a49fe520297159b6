package dev.troupe.journal.stream;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The keys and numbers of the tables, as bytes that sort as they should. */
public final class TableKeys {
  /** In the default column family: number of the last frame whose operations are in the tables. */
  public static final byte[] APPLIED = {'a'};

  /** In the default column family: the number of the format; without it, the first. */
  public static final byte[] FORMAT = {'f'};

  private static final byte HIGHEST = 'h';
  private static final byte DELETED = 'd';

  private TableKeys() {}

  /** Of one event. The id's length stands first, so that no id's events lie among another's. */
  public static byte[] event(byte[] id, long sequence) {
    return ByteBuffer.allocate(4 + id.length + 8)
        .putInt(id.length)
        .put(id)
        .putLong(sequence)
        .array();
  }

  public static long sequenceOf(byte[] eventKey) {
    return ByteBuffer.wrap(eventKey, eventKey.length - 8, 8).getLong();
  }

  /** Of the row with the highest sequence number of an id. */
  public static byte[] highest(byte[] id) {
    return tagged(HIGHEST, id);
  }

  /** Of the row with the sequence number up to which an id's events are deleted. */
  public static byte[] deleted(byte[] id) {
    return tagged(DELETED, id);
  }

  public static byte[] idOf(byte[] highestKey) {
    return Arrays.copyOfRange(highestKey, 1, highestKey.length);
  }

  public static byte[] number(long value) {
    return ByteBuffer.allocate(8).putLong(value).array();
  }

  public static long number(byte[] value) {
    return value == null ? 0 : ByteBuffer.wrap(value).getLong();
  }

  private static byte[] tagged(byte tag, byte[] id) {
    return ByteBuffer.allocate(1 + id.length).put(tag).put(id).array();
  }
}
