package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The commands that read streams. */
final class StreamQueries {
  private StreamQueries() {}

  static void declare(Declarations d) {
    d.add("xlen", 2, "readonly fast", "How many entries", c -> Resp.integer(orEmpty(c, 1).size()));
    d.add("xrange", -4, "readonly BULKY", "A range of entries", c -> range(c, false));
    d.add("xrevrange", -4, "readonly BULKY", "A range of entries, falling", c -> range(c, true));
    d.add(
        "xread",
        -4,
        "readonly blocking BULKY",
        KeySpec.STREAMS,
        "The entries behind ids",
        StreamQueries::read);
  }

  private static StreamValue orEmpty(Execution c, int key) throws CommandException {
    return c.get(key, StreamValue.class, StreamValue.EMPTY);
  }

  private static byte[] range(Execution c, boolean reversed) throws CommandException {
    StreamId low = StreamIds.end(c.excerpt(reversed ? 3 : 2), false);
    StreamId high = StreamIds.end(c.excerpt(reversed ? 2 : 3), true);
    long count = Long.MAX_VALUE;
    for (int i = 4; i < c.count(); i += 2) {
      if (!c.is(i, "count") || i + 1 == c.count()) {
        throw CommandException.syntax();
      }
      count = Math.max(0, c.integer(i + 1));
    }
    StreamValue stream = c.stream(1);
    if (stream == null || count == 0) {
      return stream == null ? Resp.EMPTY_ARRAY : c.nullArray();
    }
    Span span = Span.between(stream.countBelow(low, false), stream.countBelow(high, true));
    return entries(c.reply(), span.part(0, count, reversed).in(stream, reversed)).done();
  }

  private static Reply entries(Reply reply, List<Element> entries) throws CommandException {
    reply.array(entries.size());
    for (Element entry : entries) {
      List<byte[]> fields = StreamValue.fields(entry);
      reply
          .array(2)
          .bulk(StreamId.of(entry.name()).toString().getBytes(ISO_8859_1))
          .array(fields.size());
      for (byte[] field : fields) {
        reply.bulk(field);
      }
    }
    return reply;
  }

  /** The position of the word STREAMS in XREAD; beyond the last word if it is missing. */
  static int streamsAt(Words c) {
    int at = 1;
    while (at < c.count() && !c.is(at, "streams")) {
      at += 2;
    }
    return at;
  }

  /**
   * The options of XREAD.
   *
   * @param blockMillis negative without BLOCK
   */
  record ReadOptions(long count, long blockMillis) {
    static ReadOptions of(WordList c) throws CommandException {
      int streamsAt = streamsAt(c);
      long count = 0;
      long block = -1;
      for (int i = 1; i < Math.min(streamsAt, c.count() - 1); i += 2) {
        if (c.either(i, "count", "block")) {
          count = c.integer(i + 1);
        } else if ((block =
                c.atLeast(i + 1, Long.MIN_VALUE, "ERR timeout is not an integer or out of range"))
            < 0) {
          throw new CommandException("ERR timeout is negative");
        }
      }
      if (streamsAt >= c.count() - 1) {
        throw CommandException.syntax();
      } else if ((c.count() - streamsAt) % 2 == 0) {
        throw new CommandException(
            "ERR Unbalanced 'xread' list of streams: for each stream key an ID, '+', or '$' must be specified.");
      }
      return new ReadOptions(count > 0 ? count : Long.MAX_VALUE, block);
    }
  }

  private static byte[] read(Execution c) throws CommandException {
    long count = ReadOptions.of(c).count();
    int[] keys = c.keyPositions();
    Map<Integer, List<Element>> found = new LinkedHashMap<>();
    for (int key : keys) {
      StreamValue stream = orEmpty(c, key);
      String id = c.excerpt(key + keys.length);
      int from =
          switch (id) {
            case "$" -> stream.size();
            case "+" -> Math.max(0, stream.size() - 1);
            default -> stream.countBelow(StreamIds.parse(id, 0), true);
          };
      if (from < stream.size()) {
        found.put(key, new Span(from, stream.size()).part(0, count, false).in(stream, false));
      }
    }
    if (found.isEmpty()) {
      return c.nullArray();
    }
    Reply reply = c.isResp2() ? c.reply().array(found.size()) : c.reply().map(found.size());
    for (var stream : found.entrySet()) {
      entries(
          (c.isResp2() ? reply.array(2) : reply).bulk(c.keyName(stream.getKey())),
          stream.getValue());
    }
    return reply.done();
  }
}
