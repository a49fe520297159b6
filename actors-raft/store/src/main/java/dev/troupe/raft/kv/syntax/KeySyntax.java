package dev.troupe.raft.kv.syntax;

import static dev.troupe.raft.kv.KvCommand.encode;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Slots;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.dump.DumpFormat;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.Fragment;
import dev.troupe.raft.kv.value.ValueType;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/** Commands on keys and on the store as a whole. */
public final class KeySyntax {

  private static final long CURSOR_AT_END = (long) Slots.COUNT << 32;
  private static final long DEFAULT_COUNT = 10;

  /** COUNT is a wish; to look at so many keys takes less than a millisecond. */
  private static final long MOST_LOOKED_AT = 4096;

  private KeySyntax() {}

  public static byte[] exists(Words c, KvSettings limits) throws CommandException {
    Limits.keys(c, limits);
    return encode(KvOp.EXISTS, 0, 0, 0, c, 1, c.count());
  }

  public static byte[] del(Words c, KvSettings limits) throws CommandException {
    Limits.keys(c, limits);
    return encode(KvOp.DEL, 0, 0, 0, c, 1, c.count());
  }

  public static byte[] type(Words c, KvSettings limits) throws CommandException {
    return ofKey(KvOp.TYPE, 0, c, limits);
  }

  public static byte[] persist(Words c, KvSettings limits) throws CommandException {
    return ofKey(KvOp.PERSIST, 0, c, limits);
  }

  public static byte[] ttl(Words c, KvSettings limits) throws CommandException {
    return ofKey(KvOp.TTL, KvCommand.SECONDS, c, limits);
  }

  public static byte[] pttl(Words c, KvSettings limits) throws CommandException {
    return ofKey(KvOp.TTL, 0, c, limits);
  }

  public static byte[] expireTime(Words c, KvSettings limits) throws CommandException {
    return ofKey(KvOp.TTL, KvCommand.DEADLINE | KvCommand.SECONDS, c, limits);
  }

  public static byte[] pexpireTime(Words c, KvSettings limits) throws CommandException {
    return ofKey(KvOp.TTL, KvCommand.DEADLINE, c, limits);
  }

  static byte[] ofKey(KvOp op, int flags, Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    return encode(op, flags, 0, 0, c, 1, 2);
  }

  public static byte[] expire(Words c, KvSettings limits) throws CommandException {
    return expire(KvCommand.RELATIVE, true, "expire", c, limits);
  }

  public static byte[] pexpire(Words c, KvSettings limits) throws CommandException {
    return expire(KvCommand.RELATIVE, false, "pexpire", c, limits);
  }

  public static byte[] expireAt(Words c, KvSettings limits) throws CommandException {
    return expire(KvCommand.ABSOLUTE, true, "expireat", c, limits);
  }

  public static byte[] pexpireAt(Words c, KvSettings limits) throws CommandException {
    return expire(KvCommand.ABSOLUTE, false, "pexpireat", c, limits);
  }

  private static byte[] expire(int kind, boolean seconds, String name, Words c, KvSettings limits)
      throws CommandException {
    Limits.key(c, 1, limits);
    long millis = Expiry.inRange(c, kind, Expiry.millis(c.integer(2), seconds, name), name);
    int flags = 0;
    for (int i = 3; i < c.count(); i++) {
      flags |= expireFlag(c, i);
    }
    int order = flags & (KvCommand.GT | KvCommand.LT);
    if ((flags & KvCommand.NX) != 0 && flags != KvCommand.NX) {
      throw new CommandException(
          "ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (order == (KvCommand.GT | KvCommand.LT)) {
      throw new CommandException("ERR GT and LT options at the same time are not compatible");
    }
    return encode(KvOp.EXPIRE, kind | flags, millis, 0, c, 1, 2);
  }

  private static int expireFlag(Words c, int i) throws CommandException {
    if (c.is(i, "nx")) {
      return KvCommand.NX;
    }
    if (c.is(i, "xx")) {
      return KvCommand.XX;
    }
    if (c.is(i, "gt")) {
      return KvCommand.GT;
    }
    if (c.is(i, "lt")) {
      return KvCommand.LT;
    }
    throw new CommandException("ERR Unsupported option " + c.excerpt(i));
  }

  public static byte[] scan(Words c, KvSettings limits) throws CommandException {
    long cursor = cursor(c);
    long count = DEFAULT_COUNT;
    byte[][] pattern = {};
    int flags = 0;
    for (int i = 2; i < c.count(); i += 2) {
      if (i + 1 == c.count()) {
        throw CommandException.syntax();
      }
      if (c.is(i, "match")) {
        Limits.key(c, i + 1, limits);
        pattern = new byte[][] {c.bytes(i + 1)};
      } else if (c.is(i, "count")) {
        count = c.integer(i + 1);
      } else if (c.is(i, "type")) {
        ValueType type = type(c, i + 1);
        cursor = type == null ? CURSOR_AT_END : cursor;
        flags =
            type == null || !c.has(Revision.COLLECTIONS)
                ? 0
                : (type.code() + 1) << KvCommand.TYPE_SHIFT;
      } else {
        throw CommandException.syntax();
      }
    }
    if (count < 1) {
      throw CommandException.syntax();
    }
    return KvCommand.encode(KvOp.SCAN, flags, cursor, Math.min(count, MOST_LOOKED_AT), pattern);
  }

  /** Null if no key can have it. */
  private static ValueType type(Words c, int argument) {
    return Stream.of(ValueType.values())
        .filter(
            type ->
                c.is(argument, type.word())
                    && (c.has(Revision.COLLECTIONS) || type == ValueType.STRING))
        .findFirst()
        .orElse(null);
  }

  private static long cursor(Words c) throws CommandException {
    long cursor;
    try {
      cursor = Long.parseLong(c.excerpt(1));
    } catch (NumberFormatException e) {
      throw new CommandException("ERR invalid cursor");
    }
    // Scripts in the log have read a negative cursor as 0, and must end alike when they run again.
    if (cursor < 0 && !c.isInScript()) {
      throw new CommandException("ERR invalid cursor");
    }
    return Math.max(0, cursor);
  }

  public static byte[] keys(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    return encode(KvOp.KEYS, 0, limits.maxReplyBytes(), 0, c, 1, 2);
  }

  public static byte[] dbsize(Words c, KvSettings limits) {
    return encode(KvOp.DBSIZE, 0, 0, 0, c, 1, 1);
  }

  public static byte[] flush(Words c, KvSettings limits) throws CommandException {
    if (c.count() > 2 || c.count() == 2 && !c.is(1, "async") && !c.is(1, "sync")) {
      throw CommandException.syntax();
    }
    return encode(
        KvOp.FLUSH,
        c.has(Revision.COLLECTIONS) && c.is(0, "flushdb") ? KvCommand.ONE_DATABASE : 0,
        0,
        0,
        c,
        1,
        1);
  }

  public static byte[] rename(Words c, KvSettings limits) throws CommandException {
    Limits.keys(c, limits);
    return encode(KvOp.RENAME, c.is(0, "renamenx") ? KvCommand.NX : 0, 0, 0, c, 1, 3);
  }

  public static byte[] copy(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    Limits.key(c, 2, limits);
    int database = c.database();
    int flags = KvCommand.NX;
    for (int i = 3; i < c.count(); i++) {
      if (c.is(i, "replace")) {
        flags = 0;
      } else if (c.is(i, "db") && i + 1 < c.count()) {
        database = Databases.number(c, ++i);
      } else {
        throw CommandException.syntax();
      }
    }
    if (database != c.database()) {
      return across(KvOp.COPY, flags, c, database, 2);
    }
    if (Arrays.equals(c.bytes(1), c.bytes(2))) {
      throw sameObject();
    }
    return encode(KvOp.COPY, flags, 0, 0, c, 1, 3);
  }

  public static byte[] move(Words c, KvSettings limits) throws CommandException {
    int database = Databases.number(c, 2);
    if (database == c.database()) {
      throw sameObject();
    }
    Limits.key(c, 1, limits);
    return across(KvOp.RENAME, KvCommand.NX | KvCommand.MOVE, c, database, 1);
  }

  private static byte[] across(KvOp op, int flags, Words c, int database, int target) {
    return encode(
        op,
        flags | KvCommand.ACROSS,
        0,
        0,
        Databases.qualify(c.database(), c.bytes(1)),
        Databases.qualify(database, c.bytes(target)));
  }

  private static CommandException sameObject() {
    return new CommandException("ERR source and destination objects are the same");
  }

  public static byte[] randomKey(Words c, KvSettings limits) {
    return encode(KvOp.RANDOMKEY, 0, c.random(), 0);
  }

  public static byte[] time(Words c, KvSettings limits) {
    return encode(KvOp.TIME);
  }

  public static byte[] dump(Words c, KvSettings limits) throws CommandException {
    return ofKey(KvOp.DUMP, 0, c, limits);
  }

  public static byte[] restore(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    int flags = KvCommand.NX;
    int kind = KvCommand.RELATIVE;
    for (int i = 4; i < c.count(); i++) {
      if (c.is(i, "replace")) {
        flags = 0;
      } else if (c.is(i, "absttl")) {
        kind = KvCommand.ABSOLUTE;
      } else if ((c.is(i, "idletime") || c.is(i, "freq")) && i + 1 < c.count()) {
        c.integer(++i); // hints for eviction, and the store evicts nothing
      } else {
        throw CommandException.syntax();
      }
    }
    long millis = Expiry.inRange(c, kind, c.integer(2), "restore");
    if (millis < 0) {
      throw new CommandException("ERR Invalid TTL value, must be >= 0");
    }
    byte[] dump = c.bytes(3);
    boolean collection = c.has(Revision.COLLECTIONS) && DumpFormat.isCollection(dump);
    byte[] value =
        collection
            ? Fragment.whole(
                    DumpFormat.readCollection(
                        dump,
                        limits.maxValueBytes(),
                        Limits.indivisible(c, limits),
                        c.has(Revision.GROUPS_AND_BITS)))
                .toBytes()
            : DumpFormat.read(dump, limits.maxValueBytes());
    flags |= collection ? KvCommand.COLLECTION : 0;
    return encode(KvOp.RESTORE, millis == 0 ? flags : flags | kind, millis, 0, c.bytes(1), value);
  }

  public static byte[] object(Words c, KvSettings limits) throws CommandException {
    if (c.is(1, "freq") || c.is(1, "idletime")) {
      throw new CommandException("ERR the store evicts no keys, so their use is not tracked");
    }
    if (!c.is(1, "encoding") && !c.is(1, "refcount")) {
      throw CommandException.subcommand(c, "OBJECT");
    }
    c.requireCount(3, "object|" + c.excerpt(1).toLowerCase(Locale.ROOT));
    Limits.key(c, 2, limits);
    return encode(c.is(1, "encoding") ? KvOp.ENCODING : KvOp.REFCOUNT, c.bytes(2));
  }

  public static byte[] memory(Words c, KvSettings limits) throws CommandException {
    if (!c.is(1, "usage")) {
      throw CommandException.subcommand(c, "MEMORY");
    }
    if (c.count() < 3) {
      throw CommandException.arity("memory|usage");
    }
    if (c.count() != 3 && (c.count() != 5 || !c.is(3, "samples") || c.integer(4) < 0)) {
      throw CommandException.syntax();
    }
    Limits.key(c, 2, limits);
    return encode(KvOp.MEMORY, c.bytes(2));
  }
}
