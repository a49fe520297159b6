package dev.troupe.raft.kv.syntax;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.migration.Revision;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** EVAL, its relatives, and SCRIPT. */
public final class ScriptSyntax {

  private static final int LIMITS_BYTES = 5 * Integer.BYTES;

  private ScriptSyntax() {}

  public static byte[] eval(int flags, Words c, KvSettings limits) throws CommandException {
    long keys = c.integer(2);
    if (keys < 0) {
      throw new CommandException("ERR Number of keys can't be negative");
    }
    if (keys > c.count() - 3) {
      throw new CommandException("ERR Number of keys can't be greater than number of args");
    }
    byte[][] arguments = new byte[c.count() - 1][];
    arguments[0] = bytes(limits);
    arguments[1] = c.bytes(1);
    for (int i = 3; i < c.count(); i++) {
      arguments[i - 1] = c.bytes(i);
    }
    return KvCommand.encode(KvOp.EVAL, flags, keys, 0, arguments);
  }

  public static byte[] script(Words c, KvSettings limits) throws CommandException {
    if (c.is(1, "load")) {
      c.requireCount(3, "script|load");
      return KvCommand.encode(
          KvOp.SCRIPT_LOAD,
          c.has(Revision.COLLECTIONS) ? Revision.COLLECTIONS.flag() : 0,
          0,
          0,
          c.bytes(2));
    }
    if (c.is(1, "exists")) {
      if (c.count() < 3) {
        throw CommandException.arity("script|exists");
      }
      return KvCommand.encode(KvOp.SCRIPT_EXISTS, 0, 0, 0, c, 2, c.count());
    }
    if (c.is(1, "flush")) {
      if (c.count() > 3 || c.count() == 3 && !c.is(2, "sync") && !c.is(2, "async")) {
        throw new CommandException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
      }
      return KvCommand.encode(KvOp.SCRIPT_FLUSH);
    }
    throw c.is(1, "kill")
        ? new CommandException("NOTBUSY No scripts in execution right now.")
        : CommandException.subcommand(c, "SCRIPT");
  }

  private static byte[] bytes(KvSettings limits) {
    return ByteBuffer.allocate(LIMITS_BYTES)
        .putInt(limits.maxKeyBytes())
        .putInt(limits.maxValueBytes())
        .putInt(limits.maxArguments())
        .putInt(limits.maxCommandBytes())
        .putInt(limits.maxReplyBytes())
        .array();
  }

  /** The limits of the node that proposed a script; null if these bytes are none. */
  public static KvSettings limits(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      return new KvSettings(
          in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getInt(), Long.MAX_VALUE);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      return null;
    }
  }
}
