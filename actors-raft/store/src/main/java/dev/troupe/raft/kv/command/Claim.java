package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.GroupRecord;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** One run of XCLAIM or XAUTOCLAIM, which give pending entries to another consumer. */
final class Claim {
  private static final int CONSUMER = 3;
  private static final int FIRST_ID = 5;
  private static final int DEFAULT_COUNT = 100;

  /** XAUTOCLAIM looks at so many pending entries for each that it may claim. */
  private static final int CHECKS_PER_CLAIM = 10;

  private final Execution c;
  private final long minIdle;
  private final List<Element> claimed = new ArrayList<>();
  private final List<StreamId> lost = new ArrayList<>();
  private long deliveredAt;
  private long deliveries = GroupRecord.UNKNOWN;
  private boolean force;
  private boolean justIds;

  private Claim(Execution c) throws CommandException {
    this.c = c;
    this.minIdle = number(4, "min-idle-time");
    this.deliveredAt = c.nowMillis();
  }

  static void declare(Declarations d) {
    String flags = "write fast BULKY GROUPS_AND_BITS";
    d.add("xclaim", -6, flags, "Takes over pending entries", Claim::byIds);
    d.add("xautoclaim", -6, flags, "Takes over idle entries", c -> new Claim(c).byScan());
  }

  private static byte[] byIds(Execution c) throws CommandException {
    GroupDraft draft = GroupDraft.at(c, 1);
    Claim claim = new Claim(c);
    List<StreamId> ids =
        IntStream.range(FIRST_ID, c.count())
            .mapToObj(i -> StreamIds.tryParse(c.excerpt(i), 0))
            .takeWhile(Optional::isPresent)
            .map(Optional::orElseThrow)
            .toList();
    StreamId lastId = claim.readOptions(FIRST_ID + ids.size());
    if (lastId.compareTo(draft.group().lastId()) > 0) {
      draft.put(new Group(draft.name, lastId, draft.group().entriesRead()));
    }
    Consumer consumer = draft.see(CONSUMER);
    for (StreamId id : ids) {
      claim.take(draft, consumer, id, draft.groups().pendingEntry(draft.name, id));
    }
    return claim.finish(draft, consumer, c.reply()).done();
  }

  /** Returns the value of LASTID. */
  private StreamId readOptions(int from) throws CommandException {
    StreamId lastId = StreamId.MIN;
    for (int i = from; i < c.count(); i++) {
      boolean hasValue = i + 1 < c.count();
      if (c.is(i, "force")) {
        force = true;
      } else if (c.is(i, "justid")) {
        justIds = true;
      } else if (hasValue && c.is(i, "idle")) {
        deliveredAt = c.nowMillis() - number(++i, "IDLE option");
      } else if (hasValue && c.is(i, "time")) {
        deliveredAt = number(++i, "TIME option");
      } else if (hasValue && c.is(i, "retrycount")) {
        deliveries = number(++i, "RETRYCOUNT option");
      } else if (hasValue && c.is(i, "lastid")) {
        lastId = StreamIds.parse(c.excerpt(++i), 0);
      } else {
        throw new CommandException("ERR Unrecognized XCLAIM option '" + c.excerpt(i) + "'");
      }
    }
    if (deliveredAt < 0 || deliveredAt > c.nowMillis()) {
      deliveredAt = c.nowMillis(); // the client's clock may be ahead
    }
    return lastId;
  }

  private byte[] byScan() throws CommandException {
    StreamId start = StreamIds.end(c.excerpt(FIRST_ID), false);
    long count = readScanOptions();
    GroupDraft draft = GroupDraft.at(c, 1);
    Consumer consumer = draft.see(CONSUMER);
    List<Pending> pending = draft.groups().pending(draft.name, start, StreamId.MAX);
    long checks = Math.min(pending.size(), count * CHECKS_PER_CLAIM);
    int at = 0;
    while (at < checks && claimed.size() + lost.size() < count) {
      Pending old = pending.get(at++);
      take(draft, consumer, old.id(), old);
    }
    StreamId cursor = at < pending.size() ? pending.get(at).id() : StreamId.MIN;
    Reply reply = finish(draft, consumer, c.reply().array(3).id(cursor)).array(lost.size());
    for (StreamId id : lost) {
      reply.id(id);
    }
    return reply.done();
  }

  /** Returns the value of COUNT. */
  private long readScanOptions() throws CommandException {
    String outOfRange = "ERR COUNT must be > 0";
    long count = DEFAULT_COUNT;
    for (int i = FIRST_ID + 1; i < c.count(); i++) {
      if (c.is(i, "justid")) {
        justIds = true;
      } else if (!c.is(i, "count") || i + 1 == c.count()) {
        throw CommandException.syntax();
      } else if ((count = c.atLeast(++i, 1, outOfRange)) > Long.MAX_VALUE / StreamId.BYTES) {
        throw new CommandException(outOfRange);
      }
    }
    return count;
  }

  /** {@code old} is null if the entry is not pending. */
  private void take(GroupDraft draft, Consumer consumer, StreamId id, Pending old)
      throws CommandException {
    c.charge(2, Effort.LOOKUP);
    Element entry = draft.stream.find(id);
    if (entry == null) {
      draft.release(id);
      lost.add(id);
    } else if (old == null ? force : old.idleMillis(c.nowMillis()) >= minIdle) {
      long counted = (old == null ? 1 : old.deliveries()) + (justIds ? 0 : 1);
      draft.put(
          new Pending(
              draft.name, id, consumer.name(), deliveredAt, deliveries < 0 ? counted : deliveries));
      claimed.add(entry);
    }
  }

  private Reply finish(GroupDraft draft, Consumer consumer, Reply reply) throws CommandException {
    if (!claimed.isEmpty()) {
      draft.activate(consumer);
    }
    draft.save();
    if (!justIds) {
      return StreamQueries.entries(reply, claimed);
    }
    reply.array(claimed.size());
    for (Element entry : claimed) {
      reply.id(StreamId.of(entry.name()));
    }
    return reply;
  }

  private long number(int at, String what) throws CommandException {
    return c.atLeast(
        at,
        Long.MIN_VALUE,
        "ERR Invalid " + what + " argument for " + c.name().toUpperCase(Locale.ROOT));
  }
}
