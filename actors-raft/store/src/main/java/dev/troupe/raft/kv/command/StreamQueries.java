package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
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

  static Reply entries(Reply reply, List<Element> entries) throws CommandException {
    reply.array(entries.size());
    for (Element entry : entries) {
      entry(reply, entry);
    }
    return reply;
  }

  /** An entry without a value is one that is pending, and deleted. */
  static void entry(Reply reply, Element entry) throws CommandException {
    reply.array(2).id(StreamId.of(entry.name()));
    if (entry.value() == null) {
      reply.nullArray();
      return;
    }
    List<byte[]> fields = StreamValue.fields(entry);
    reply.array(fields.size());
    for (byte[] field : fields) {
      reply.bulk(field);
    }
  }

  private static byte[] read(Execution c) throws CommandException {
    ReadOptions options = ReadOptions.of(c);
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
        found.put(key, options.entries(c, stream, from));
      }
    }
    return byStream(c, found);
  }

  /** The reply of XREAD and XREADGROUP, from the entries by the position of their key. */
  static byte[] byStream(Execution c, Map<Integer, List<Element>> found) throws CommandException {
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
