package dev.troupe.raft.kv.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * A stream in RDB: nodes of a first id and a listpack, then its counts and ids. A listpack begins
 * with the field names that its entries may share.
 */
final class StreamDump {
  private static final int NODE_ENTRIES = 100;
  private static final long DELETED = 1;
  private static final long SAME_FIELDS = 2;

  private StreamDump() {}

  /** Writes the type, too: that of Redis 5 if it holds the whole stream, else that of Redis 7.0. */
  static void write(StreamValue stream, RdbOutput out) {
    boolean lostEntries =
        stream.entriesAdded() > stream.size() || !stream.lastDeleted().equals(StreamId.MIN);
    // A script that is replayed must get the same bytes for a stream that counts no entries.
    boolean plain = stream.groups().isEmpty() && !(lostEntries && stream.countsEntries());
    out.write(plain ? DumpFormat.STREAM : DumpFormat.STREAM_2);
    out.length((stream.size() + NODE_ENTRIES - 1) / NODE_ENTRIES);
    for (int from = 0; from < stream.size(); from += NODE_ENTRIES) {
      List<Element> entries =
          stream.elements().subList(from, Math.min(stream.size(), from + NODE_ENTRIES));
      out.string(entries.get(0).name());
      out.string(Packed.toListpack(node(entries)));
    }
    out.length(stream.size());
    out.id(stream.lastId());
    if (!plain) {
      out.id(stream.firstId());
      out.id(stream.lastDeleted());
      out.length(stream.entriesAdded());
    }
    GroupDump.write(stream.groups(), out);
  }

  /** One shared name, which no entry uses, because Redis expects at least one. */
  private static List<Object> node(List<Element> entries) {
    StreamId first = StreamId.of(entries.get(0).name());
    List<Object> node = new ArrayList<>(List.of((long) entries.size(), 0L, 1L, new byte[0], 0L));
    for (Element entry : entries) {
      StreamId id = StreamId.of(entry.name());
      List<byte[]> fields = StreamValue.fields(entry);
      Collections.addAll(
          node,
          0L,
          id.millis() - first.millis(),
          id.sequence() - first.sequence(),
          fields.size() / 2L);
      node.addAll(fields);
      node.add(fields.size() + 4L);
    }
    return node;
  }

  /** Redis 7 adds five numbers for consumer groups, and Redis 8.6 its idempotent producers. */
  static StreamValue read(RdbInput in, int type, boolean withGroups) throws CommandException {
    List<Element> entries = new ArrayList<>();
    for (long nodes = in.length(); nodes > 0; nodes--) {
      byte[] first = in.string();
      if (first.length != StreamId.BYTES) {
        throw RdbInput.badFormat();
      }
      readNode(in, StreamId.of(first), in.listpack().iterator(), entries);
    }
    long size = in.length();
    StreamId last = in.id();
    StreamValue stream = StreamValue.EMPTY.extend(entries).withLastId(last);
    if (withGroups) {
      stream = type == DumpFormat.STREAM ? stream : withCounters(in, stream);
      stream = stream.withGroups(GroupDump.read(in, type, stream));
    } else {
      skip(in, type == DumpFormat.STREAM ? 0 : 5);
      requireNone(in, "consumer groups");
    }
    if (type >= DumpFormat.STREAM_4) {
      skip(in, 2);
      requireNone(in, "idempotent producers");
      skip(in, 2);
    }
    if (size != entries.size() || !rise(entries, last)) {
      throw RdbInput.badFormat();
    }
    return stream;
  }

  private static StreamValue withCounters(RdbInput in, StreamValue stream) throws CommandException {
    skip(in, 2); // the first id
    StreamId deleted = in.id();
    long added = in.length();
    if (added < stream.size() || deleted.compareTo(stream.lastId()) > 0) {
      throw RdbInput.badFormat();
    }
    return stream.withLastDeleted(deleted).withEntriesAdded(added);
  }

  private static void skip(RdbInput in, int numbers) throws CommandException {
    for (int i = 0; i < numbers; i++) {
      in.length();
    }
  }

  static void requireNone(RdbInput in, String what) throws CommandException {
    if (in.length() != 0) {
      throw new CommandException("UNSUPPORTED the stream has " + what + ", which the store lacks");
    }
  }

  private static void readNode(
      RdbInput in, StreamId first, Iterator<byte[]> node, List<Element> entries)
      throws CommandException {
    node.next(); // the numbers of living and of deleted entries
    node.next();
    List<byte[]> shared = new ArrayList<>();
    for (long left = number(node); left > 0; left--) {
      shared.add(node.next());
    }
    node.next();
    while (node.hasNext()) {
      long flags = number(node);
      StreamId id = new StreamId(first.millis() + number(node), first.sequence() + number(node));
      boolean same = (flags & SAME_FIELDS) != 0;
      List<byte[]> fields = new ArrayList<>();
      for (long count = same ? shared.size() : number(node), i = 0; i < count; i++) {
        byte[] name = same ? shared.get((int) i) : node.next();
        in.count(same ? name.length : 0);
        Collections.addAll(fields, name, node.next());
      }
      node.next(); // the entry's length, for walks from the end
      if (fields.isEmpty()) {
        throw RdbInput.badFormat();
      } else if ((flags & DELETED) == 0) {
        entries.add(StreamValue.entry(id, fields));
      }
    }
  }

  private static boolean rise(List<Element> entries, StreamId last) {
    StreamId before = StreamId.MIN;
    for (Element entry : entries) {
      StreamId id = StreamId.of(entry.name());
      if (id.compareTo(before) <= 0) {
        return false;
      }
      before = id;
    }
    return before.compareTo(last) <= 0;
  }

  private static long number(Iterator<byte[]> node) {
    return Long.parseLong(new String(node.next(), ISO_8859_1));
  }
}
