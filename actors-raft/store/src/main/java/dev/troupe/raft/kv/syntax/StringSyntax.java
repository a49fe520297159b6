package dev.troupe.raft.kv.syntax;

import static dev.troupe.raft.kv.KvCommand.encode;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Decimals;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.Lcs;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Words;

/** Commands on values: what the client typed, checked against the limits, in its binary form. */
public final class StringSyntax {

  private StringSyntax() {}

  public static byte[] get(Words c, KvSettings limits) throws CommandException {
    return KeySyntax.ofKey(KvOp.GET, 0, c, limits);
  }

  public static byte[] strlen(Words c, KvSettings limits) throws CommandException {
    return KeySyntax.ofKey(KvOp.STRLEN, 0, c, limits);
  }

  public static byte[] getdel(Words c, KvSettings limits) throws CommandException {
    return KeySyntax.ofKey(KvOp.GETDEL, 0, c, limits);
  }

  public static byte[] mget(Words c, KvSettings limits) throws CommandException {
    Limits.keys(c, limits);
    return encode(KvOp.MGET, 0, limits.maxReplyBytes(), 0, c, 1, c.count());
  }

  public static byte[] getRange(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    return encode(KvOp.GETRANGE, 0, c.integer(2), c.integer(3), c, 1, 2);
  }

  public static byte[] append(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    Limits.value(c, 2, limits);
    return encode(KvOp.APPEND, 0, 0, limits.maxValueBytes(), c, 1, 3);
  }

  public static byte[] setRange(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    Limits.value(c, 3, limits);
    long offset = c.integer(2);
    if (offset < 0) {
      throw new CommandException("ERR offset is out of range");
    }
    return KvCommand.encode(
        KvOp.SETRANGE, 0, offset, limits.maxValueBytes(), c.bytes(1), c.bytes(3));
  }

  public static byte[] mset(Words c, KvSettings limits) throws CommandException {
    return pairs(KvOp.MSET, "mset", c, limits);
  }

  public static byte[] msetnx(Words c, KvSettings limits) throws CommandException {
    return pairs(KvOp.MSETNX, "msetnx", c, limits);
  }

  private static byte[] pairs(KvOp op, String name, Words c, KvSettings limits)
      throws CommandException {
    if (c.count() % 2 == 0) {
      throw CommandException.arity(name);
    }
    for (int i = 1; i < c.count(); i += 2) {
      Limits.key(c, i, limits);
      Limits.value(c, i + 1, limits);
    }
    return encode(op, 0, 0, 0, c, 1, c.count());
  }

  public static byte[] incr(Words c, KvSettings limits) throws CommandException {
    return add(1, c, limits);
  }

  public static byte[] decr(Words c, KvSettings limits) throws CommandException {
    return add(-1, c, limits);
  }

  public static byte[] incrBy(Words c, KvSettings limits) throws CommandException {
    return add(c.integer(2), c, limits);
  }

  public static byte[] decrBy(Words c, KvSettings limits) throws CommandException {
    long decrement = c.integer(2);
    if (decrement == Long.MIN_VALUE) {
      throw new CommandException("ERR decrement would overflow");
    }
    return add(-decrement, c, limits);
  }

  private static byte[] add(long increment, Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    return encode(KvOp.INCRBY, 0, increment, 0, c, 1, 2);
  }

  public static byte[] incrByFloat(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    return encode(KvOp.INCRBYFLOAT, 0, 0, limits.maxValueBytes(), c, 1, 3);
  }

  public static byte[] getBit(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    return encode(KvOp.GETBIT, 0, bitOffset(c), 0, c, 1, 2);
  }

  public static byte[] setBit(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    long offset = bitOffset(c);
    if (!c.is(3, "0") && !c.is(3, "1")) {
      throw new CommandException("ERR bit is not an integer or out of range");
    }
    return encode(
        KvOp.SETBIT, c.is(3, "1") ? KvCommand.ONE : 0, offset, limits.maxValueBytes(), c, 1, 2);
  }

  private static long bitOffset(Words c) throws CommandException {
    Long offset = Decimals.integer(c.bytes(2));
    if (offset == null || offset >>> Integer.SIZE != 0) {
      throw new CommandException("ERR bit offset is not an integer or out of range");
    }
    return offset;
  }

  public static byte[] lcs(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    Limits.key(c, 2, limits);
    int flags = 0;
    long shortest = 0;
    for (int i = 3; i < c.count(); i++) {
      if (c.is(i, "len")) {
        flags |= Lcs.LENGTH;
      } else if (c.is(i, "idx")) {
        flags |= Lcs.RANGES;
      } else if (c.is(i, "withmatchlen")) {
        flags |= Lcs.RANGE_LENGTHS;
      } else if (c.is(i, "minmatchlen") && i + 1 < c.count()) {
        shortest = c.integer(++i);
      } else {
        throw CommandException.syntax();
      }
    }
    if ((flags & Lcs.LENGTH) != 0 && (flags & Lcs.RANGES) != 0) {
      throw new CommandException(
          "ERR If you want both the length and indexes, please just use IDX.");
    }
    return encode(KvOp.LCS, flags, shortest, 0, c, 1, 3);
  }
}
