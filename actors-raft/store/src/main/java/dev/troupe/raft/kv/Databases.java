package dev.troupe.raft.kv;

import dev.troupe.raft.kv.migration.Revision;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.pekko.annotation.InternalApi;

/**
 * The numbered databases. A key of another database than 0 has a mark and that number before its
 * name, in commands and in the store alike. So locks, versions and deadlines need not know of
 * databases.
 */
@InternalApi
public final class Databases {
  public static final int COUNT = 16;

  /** No text, and no brace, which would begin a hash tag. */
  private static final byte[] MARK = HexFormat.of().parseHex("fff5c1db9e07a4e3");

  /** The bits of a command about all keys that hold its database. */
  public static final int FLAG_BITS = COUNT - 1;

  private Databases() {}

  /** The database of a key as the store has it. */
  public static int of(byte[] key) {
    return of(key, 0, key.length);
  }

  static int of(byte[] bytes, int offset, int length) {
    return length > MARK.length
            && bytes[offset] == MARK[0]
            && Arrays.equals(bytes, offset, offset + MARK.length, MARK, 0, MARK.length)
        ? bytes[offset + MARK.length] & FLAG_BITS
        : 0;
  }

  /** Refuses a name that would be taken for a key of another database. */
  static void requireUnmarked(Words c, int argument) throws CommandException {
    if (c.has(Revision.COLLECTIONS)
        && c.length(argument) > MARK.length
        && c.firstByte(argument) == MARK[0]
        && of(c.bytes(argument)) != 0) {
      throw CommandException.refusal(
          "ERR a key cannot begin with the bytes "
              + HexFormat.of().formatHex(MARK)
              + ", which mark databases");
    }
  }

  /** A key as its clients know it. */
  public static byte[] name(byte[] key) {
    return of(key) == 0 ? key : Arrays.copyOfRange(key, MARK.length + 1, key.length);
  }

  /** A key as the store has it. */
  public static byte[] qualify(int database, byte[] name) {
    return database == 0
        ? name
        : ByteBuffer.allocate(MARK.length + 1 + name.length)
            .put(MARK)
            .put((byte) database)
            .put(name)
            .array();
  }

  /** The one database that a {@link KvOp#FLUSH} empties; negative if it empties all. */
  public static int flushedBy(byte[] flush) {
    return (flush[1] & KvCommand.ONE_DATABASE) == 0 ? -1 : flush[1] & FLAG_BITS;
  }

  /** Reads the number of a database. */
  public static int number(Words c, int argument) throws CommandException {
    long number = c.integer(argument);
    if (number < 0 || number >= (c.has(Revision.COLLECTIONS) ? COUNT : 1)) {
      throw new CommandException("ERR DB index is out of range");
    }
    return (int) number;
  }
}
