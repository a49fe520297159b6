package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The options of XREAD and XREADGROUP.
 *
 * @param blockMillis negative without BLOCK
 * @param groupAt the position of the group's name, which the consumer's follows; 0 in XREAD
 */
record ReadOptions(long count, long blockMillis, int groupAt, boolean noAck) {
  private static final long PART_BYTES = 16 << 20;

  /** In a reply, at most so much stands around a field, and twice that around an id. */
  private static final int FRAMING = 14;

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

  /** The bytes that each stream may add to a reply that comes in parts. */
  static long share(Invocation command) {
    List<byte[]> keys = command.keys();
    long heads = keys.stream().mapToLong(key -> 3L * FRAMING + key.length).sum();
    return Math.max(1, (Math.min(PART_BYTES, command.room()) - heads) / Math.max(1, keys.size()));
  }

  /** The entries to deliver from an index on. */
  List<Element> entries(Execution c, StreamValue stream, int from) {
    List<Element> all = new Span(from, stream.size()).part(0, count, false).in(stream, false);
    return all.subList(0, fitting(c, all.size(), all::get));
  }

  /** How many of some entries fit the share in {@link Invocation#extra}, if any; at least one. */
  int fitting(Execution c, int entries, IntFunction<Element> entry) {
    // Each pending entry repeats the names, so long ones must make a part shorter.
    int names = groupAt == 0 ? 0 : (c.length(groupAt) + c.length(groupAt + 1)) / Long.BYTES;
    long bytes = 0;
    for (int i = 0; c.extra() > 0 && i < entries; i++) {
      bytes += names + replyBytes(entry.apply(i));
      if (i > 0 && bytes > c.extra()) {
        return i;
      }
    }
    return entries;
  }

  private static long replyBytes(Element entry) {
    List<byte[]> fields = entry.value() == null ? List.of() : StreamValue.fields(entry);
    return 2L * FRAMING
        + StreamId.of(entry.name()).toString().length()
        + fields.stream().mapToLong(field -> FRAMING + field.length).sum();
  }
}
