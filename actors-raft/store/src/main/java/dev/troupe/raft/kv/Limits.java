package dev.troupe.raft.kv;

import dev.troupe.raft.kv.migration.Revision;
import org.apache.pekko.annotation.InternalApi;

/** Refuses what is too large for the store, and names the limit. */
@InternalApi
public final class Limits {

  private static final int FURTHER_FIELDS_BYTES = 384 << 10;

  private Limits() {}

  public static void key(Words c, int argument, KvSettings limits) throws CommandException {
    if (c.length(argument) > limits.maxKeyBytes()) {
      throw over("key", "max-key-bytes", limits.maxKeyBytes());
    }
    Databases.requireUnmarked(c, argument);
  }

  /** All arguments but the name are keys. */
  public static void keys(Words c, KvSettings limits) throws CommandException {
    for (int i = 1; i < c.count(); i++) {
      key(c, i, limits);
    }
  }

  public static void value(Words c, int argument, KvSettings limits) throws CommandException {
    if (c.length(argument) > limits.maxValueBytes()) {
      throw over("value", "max-value-bytes", limits.maxValueBytes());
    }
  }

  /** Checks a command on collections, whose elements must fit a log entry later, too. */
  public static void words(Words c, int[] keys, KvSettings limits) throws CommandException {
    for (int key : keys) {
      key(c, key, limits);
    }
    long bytes = 0;
    for (int i = 1; i < c.count(); i++) {
      value(c, i, limits);
      bytes += Integer.BYTES + c.length(i);
    }
    if (bytes > limits.maxCommandBytes()) {
      throw over("command", "max-command-bytes", limits.maxCommandBytes());
    } else if (bytes > indivisible(c, limits) && c.is(0, "xadd")) {
      throw over("entry", "max-value-bytes", limits.maxValueBytes());
    }
  }

  /** The most bytes of a stream's entry, which no move of a shard and no backup can divide. */
  public static int indivisible(Words c, KvSettings limits) {
    return c.isInScript() && !c.has(Revision.MEASURED_LIMITS)
        ? limits.maxCommandBytes()
        : Math.min(limits.maxCommandBytes(), limits.maxValueBytes() + FURTHER_FIELDS_BYTES);
  }

  public static CommandException over(String what, String key, int limit) {
    return CommandException.refusal(
        "ERR the " + what + " is over the limit troupe.kv." + key + " = " + limit);
  }
}
