package dev.troupe.raft.kv.syntax;

import static dev.troupe.raft.kv.KvCommand.encode;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Words;

/** SET and its relatives, with their options. */
public final class SetSyntax {

  private static final int EXPIRY = KvCommand.RELATIVE | KvCommand.ABSOLUTE | KvCommand.KEEP_TTL;

  private SetSyntax() {}

  public static byte[] set(Words c, KvSettings limits) throws CommandException {
    check(c, 1, 2, limits);
    int flags = 0;
    long number = 0;
    for (int i = 3; i < c.count(); i++) {
      int flag = setFlag(c, i);
      if (flag == 0) {
        flag = Expiry.flag(c, i);
        number = Expiry.positive(c, i++, "set");
      }
      if ((flag & EXPIRY) != 0 && (flags & EXPIRY) != 0) {
        throw CommandException.syntax();
      }
      flags |= flag;
    }
    if ((flags & KvCommand.NX) != 0 && (flags & KvCommand.XX) != 0) {
      throw CommandException.syntax();
    }
    return encode(KvOp.SET, flags, number, 0, c, 1, 3);
  }

  private static int setFlag(Words c, int i) {
    if (c.is(i, "nx")) {
      return KvCommand.NX;
    }
    if (c.is(i, "xx")) {
      return KvCommand.XX;
    }
    if (c.is(i, "get")) {
      return KvCommand.GET;
    }
    return c.is(i, "keepttl") ? KvCommand.KEEP_TTL : 0;
  }

  public static byte[] setnx(Words c, KvSettings limits) throws CommandException {
    check(c, 1, 2, limits);
    return encode(KvOp.SET, KvCommand.NX | KvCommand.AS_INTEGER, 0, 0, c, 1, 3);
  }

  public static byte[] getset(Words c, KvSettings limits) throws CommandException {
    check(c, 1, 2, limits);
    return encode(KvOp.SET, KvCommand.GET, 0, 0, c, 1, 3);
  }

  public static byte[] setex(Words c, KvSettings limits) throws CommandException {
    return setUntil(c, limits, true, "setex");
  }

  public static byte[] psetex(Words c, KvSettings limits) throws CommandException {
    return setUntil(c, limits, false, "psetex");
  }

  private static byte[] setUntil(Words c, KvSettings limits, boolean seconds, String name)
      throws CommandException {
    long millis =
        Expiry.inRange(c, KvCommand.RELATIVE, Expiry.positive(c.integer(2), seconds, name), name);
    check(c, 1, 3, limits);
    return KvCommand.encode(KvOp.SET, KvCommand.RELATIVE, millis, 0, c.bytes(1), c.bytes(3));
  }

  public static byte[] getex(Words c, KvSettings limits) throws CommandException {
    Limits.key(c, 1, limits);
    if (c.count() == 2) {
      return encode(KvOp.GETEX, 0, 0, 0, c, 1, 2);
    }
    if (c.is(2, "persist") && c.count() == 3) {
      return encode(KvOp.GETEX, KvCommand.PERSIST, 0, 0, c, 1, 2);
    }
    int flag = Expiry.flag(c, 2);
    if (c.count() != 4) {
      throw CommandException.syntax();
    }
    return encode(KvOp.GETEX, flag, Expiry.positive(c, 2, "getex"), 0, c, 1, 2);
  }

  public static byte[] cas(Words c, KvSettings limits) throws CommandException {
    check(c, 1, 2, limits);
    Limits.value(c, 3, limits);
    return encode(KvOp.CAS, 0, 0, 0, c, 1, 4);
  }

  private static void check(Words c, int key, int value, KvSettings limits)
      throws CommandException {
    Limits.key(c, key, limits);
    Limits.value(c, value, limits);
  }
}
