package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.List;

/**
 * The options of XREAD and XREADGROUP.
 *
 * @param blockMillis negative without BLOCK
 * @param groupAt the position of the group's name, which the consumer's follows; 0 in XREAD
 */
record ReadOptions(long count, long blockMillis, int groupAt, boolean noAck) {
  static ReadOptions of(WordList c) throws CommandException {
    int streamsAt = streamsAt(c);
    long count = 0;
    long block = -1;
    int groupAt = 0;
    boolean noAck = false;
    for (int i = 1; i < Math.min(streamsAt, c.count() - 1); i = next(c, i)) {
      if (isOfGroup(c) && c.is(i, "group")) {
        groupAt = i + 1;
      } else if (isOfGroup(c) && c.is(i, "noack")) {
        noAck = true;
      } else if (c.either(i, "count", "block")) {
        count = c.integer(i + 1);
      } else {
        block = c.atLeast(i + 1, Long.MIN_VALUE, "ERR timeout is not an integer or out of range");
        if (block < 0) {
          throw new CommandException("ERR timeout is negative");
        }
      }
    }
    if (streamsAt >= c.count() - 1) {
      throw CommandException.syntax();
    } else if ((c.count() - streamsAt) % 2 == 0) {
      throw new CommandException(
          "ERR Unbalanced '%s' list of streams: for each stream key an %s must be specified."
              .formatted(c.excerpt(0), isOfGroup(c) ? "ID or '>'" : "ID, '+', or '$'"));
    } else if (isOfGroup(c) && groupAt == 0) {
      throw new CommandException("ERR Missing GROUP option for XREADGROUP");
    }
    return new ReadOptions(count > 0 ? count : Long.MAX_VALUE, block, groupAt, noAck);
  }

  /** The position of the word STREAMS; beyond the last word if it is missing. */
  static int streamsAt(Words c) {
    int at = 1;
    while (at < c.count() && !c.is(at, "streams")) {
      at = next(c, at);
    }
    return at;
  }

  private static int next(Words c, int option) {
    return option + (!isOfGroup(c) ? 2 : c.is(option, "group") ? 3 : c.is(option, "noack") ? 1 : 2);
  }

  private static boolean isOfGroup(Words c) {
    return c.is(0, "xreadgroup");
  }

  /**
   * The entries to deliver from an index on. A positive {@link Invocation#extra} bounds their
   * bytes, apart from the first one's.
   */
  List<Element> entries(Execution c, StreamValue stream, int from) {
    List<Element> all = new Span(from, stream.size()).part(0, count, false).in(stream, false);
    // Each pending entry repeats these.
    int names = groupAt == 0 ? 0 : c.length(groupAt) + c.length(groupAt + 1);
    long bytes = 0;
    for (int i = 0; c.extra() > 0 && i < all.size(); i++) {
      bytes += names + all.get(i).bytes();
      if (i > 0 && bytes > c.extra()) {
        return all.subList(0, i);
      }
    }
    return all;
  }
}
