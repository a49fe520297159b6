package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.Collections;
import java.util.List;

/** The commands that change streams. New ids come from log time. */
final class StreamCommands {
  private StreamCommands() {}

  static void declare(Declarations d) {
    d.add("xadd", -5, "write denyoom fast", "Appends an entry", StreamCommands::add);
    d.add("xtrim", -4, "write", "Removes the oldest entries", StreamCommands::trim);
    d.add("xdel", -3, "write fast", "Removes entries", StreamCommands::delete);
    d.add("xsetid", -3, "write denyoom fast", "Sets the last id", StreamCommands::setId);
  }

  private static byte[] add(Execution c) throws CommandException {
    StreamTrimming options = new StreamTrimming(c, true);
    String wanted = options.end < c.count() ? c.excerpt(options.end) : "*";
    boolean counts = wanted.endsWith("*");
    StreamId given =
        wanted.equals("*")
            ? null
            : StreamIds.parse(wanted.endsWith("-*") ? wanted.replace("-*", "-0") : wanted, 0);
    int fields = c.count() - options.end - 1;
    if (fields < 2 || fields % 2 != 0) {
      throw CommandException.arity("xadd");
    } else if (!counts && StreamId.MIN.equals(given)) {
      throw new CommandException("ERR The ID specified in XADD must be greater than 0-0");
    }
    StreamValue before = c.stream(1);
    if (before == null && !options.createsStream) {
      return Resp.NULL;
    }
    StreamValue stream = before == null ? StreamValue.EMPTY : before;
    StreamId id = newId(stream.lastId(), given, counts, c.nowMillis());
    c.charge(Effort.CHANGE + (long) fields);
    long added = Math.min(Long.MAX_VALUE - 1, stream.entriesAdded()) + 1;
    stream = stream.extend(List.of(StreamValue.entry(id, c.from(options.end + 1)))).withLastId(id);
    c.update(1, before, counted(c, options.trim(c, stream), added));
    return Resp.bulk(id.toString());
  }

  /**
   * {@code given} is null for an id from the time, and with {@code counts} only its time is meant.
   */
  private static StreamId newId(StreamId last, StreamId given, boolean counts, long now)
      throws CommandException {
    if (last.equals(StreamId.MAX)) {
      throw new CommandException(
          "ERR The stream has exhausted the last possible ID, unable to add more items");
    } else if (given == null) {
      return Long.compareUnsigned(now, last.millis()) > 0 ? new StreamId(now, 0) : last.next();
    }
    StreamId id =
        counts && given.millis() == last.millis()
            ? new StreamId(last.millis(), last.sequence() + 1)
            : given;
    if (id.compareTo(last) <= 0) {
      throw new CommandException(
          "ERR The ID specified in XADD is equal or smaller than the target stream top item");
    }
    return id;
  }

  private static byte[] trim(Execution c) throws CommandException {
    StreamTrimming options = new StreamTrimming(c, false);
    StreamValue before = c.stream(1);
    return before == null ? Resp.integer(0) : removed(c, before, options.trim(c, before));
  }

  private static byte[] delete(Execution c) throws CommandException {
    StreamValue before = c.stream(1);
    if (before == null) {
      return Resp.integer(0);
    }
    c.charge(c.count() - 2, Effort.CHANGE + Effort.LOOKUP);
    StreamValue after = before;
    for (int i = 2; i < c.count(); i++) {
      StreamId id = StreamIds.parse(c.excerpt(i), 0);
      int at = after.countBelow(id, false);
      if (after.countBelow(id, true) > at) {
        after =
            after
                .without(at, at + 1)
                .withLastDeleted(Collections.max(List.of(id, after.lastDeleted())));
      }
    }
    return removed(c, before, after);
  }

  private static byte[] removed(Execution c, StreamValue before, StreamValue after) {
    if (after.size() < before.size()) {
      c.update(1, before, counted(c, after, before.entriesAdded()));
    }
    return Resp.integer(before.size() - after.size());
  }

  /** Begins to count at the first command with {@link Revision#GROUPS_AND_BITS}. */
  private static StreamValue counted(Execution c, StreamValue stream, long added) {
    return c.has(Revision.GROUPS_AND_BITS) || stream.countsEntries()
        ? stream.withEntriesAdded(added)
        : stream;
  }

  private static byte[] setId(Execution c) throws CommandException {
    StreamId id = StreamIds.parse(c.excerpt(2), 0);
    long added = -1;
    StreamId deleted = StreamId.MIN;
    for (int i = 3; i < c.count(); i += 2) {
      if (i + 1 == c.count()) {
        throw CommandException.syntax();
      } else if (c.either(i, "entriesadded", "maxdeletedid")) {
        added = c.integer(i + 1);
        if (added < 0) {
          throw new CommandException("ERR entries_added must be positive");
        }
      } else {
        deleted = StreamIds.parse(c.excerpt(i + 1), 0);
      }
      if (id.compareTo(deleted) < 0) {
        throw new CommandException(
            "ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
      }
    }
    StreamValue stream = c.stream(1);
    if (stream == null) {
      throw new CommandException("ERR no such key");
    } else if (id.compareTo(stream.lastDeleted()) < 0) {
      throw new CommandException(
          "ERR The ID specified in XSETID is smaller than current max_deleted_entry_id");
    } else if (stream.countBelow(id, true) < stream.size()) {
      throw new CommandException(
          "ERR The ID specified in XSETID is smaller than the target stream top item");
    }
    if (added >= 0 && added < stream.size()) {
      throw new CommandException(
          "ERR The entries_added specified in XSETID is smaller than the target stream length");
    }
    c.update(
        1,
        stream,
        counted(c, stream, added < 0 ? stream.entriesAdded() : added)
            .withLastId(id)
            .withLastDeleted(deleted.equals(StreamId.MIN) ? stream.lastDeleted() : deleted));
    return Resp.OK;
  }
}
