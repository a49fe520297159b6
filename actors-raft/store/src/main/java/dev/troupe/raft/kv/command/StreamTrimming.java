package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.function.ToIntFunction;

/**
 * The options of XADD and XTRIM. Trimming with {@code ~} is exact up to its LIMIT, because a result
 * may not depend on the shape of a tree.
 */
final class StreamTrimming {
  private static final int DEFAULT_LIMIT = 10_000;

  /** The position of the first word that is no option. */
  final int end;

  boolean createsStream = true;
  private ToIntFunction<StreamValue> surplus;
  private boolean approximate;
  private long limit = -1;

  StreamTrimming(Execution c, boolean ofAdd) throws CommandException {
    int at = 2;
    for (; at < c.count(); at++) {
      if ((c.is(at, "maxlen") || c.is(at, "minid")) && at + 1 < c.count()) {
        at = readThreshold(c, at);
      } else if (c.is(at, "limit") && at + 1 < c.count()) {
        limit = notNegative(c.integer(++at), "LIMIT");
      } else if (ofAdd && c.is(at, "nomkstream")) {
        createsStream = false;
      } else if (ofAdd) {
        break;
      } else {
        throw CommandException.syntax();
      }
    }
    end = at;
    if (limit > 0 && surplus == null) {
      throw new CommandException(
          "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
    } else if (!ofAdd && surplus == null) {
      throw new CommandException("ERR syntax error, XTRIM must be called with a trimming strategy");
    } else if (limit >= 0 && !approximate) {
      throw new CommandException(
          "ERR syntax error, LIMIT cannot be used without the special ~ option");
    }
  }

  /** Returns the position of the threshold. */
  private int readThreshold(Execution c, int option) throws CommandException {
    if (surplus != null) {
      throw new CommandException(
          "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
    }
    boolean marked = option + 2 < c.count() && (c.is(option + 1, "~") || c.is(option + 1, "="));
    approximate = marked && c.is(option + 1, "~");
    int at = option + (marked ? 2 : 1);
    if (c.is(option, "maxlen")) {
      long max = notNegative(c.integer(at), "MAXLEN");
      surplus = stream -> (int) Math.max(0, stream.size() - max);
    } else {
      StreamId min = StreamIds.parse(c.excerpt(at), 0);
      surplus = stream -> stream.countBelow(min, false);
    }
    return at;
  }

  private static long notNegative(long number, String option) throws CommandException {
    if (number < 0) {
      throw new CommandException("ERR The " + option + " argument must be >= 0.");
    }
    return number;
  }

  StreamValue trim(Execution c, StreamValue stream) throws CommandException {
    long max = !approximate || limit == 0 ? Long.MAX_VALUE : limit < 0 ? DEFAULT_LIMIT : limit;
    int removed = surplus == null ? 0 : (int) Math.min(max, surplus.applyAsInt(stream));
    c.charge(removed);
    return stream.without(0, removed);
  }
}
