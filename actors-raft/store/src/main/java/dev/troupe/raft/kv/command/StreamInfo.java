package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.ConsumerGroups;
import dev.troupe.raft.kv.value.GroupRecord;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.List;

/** XINFO. The fields have the order of Redis 7.2, since some clients read them by position. */
final class StreamInfo {
  private static final int KEY = 2;
  private static final int DEFAULT_COUNT = 10;

  /** The shape of our tree differs between members, so the reply counts nodes of Redis' size. */
  private static final int NODE_ENTRIES = 100;

  private final Execution c;
  private final StreamValue stream;
  private final ConsumerGroups groups;
  private final Reply reply;

  private StreamInfo(Execution c) throws CommandException {
    this.c = c;
    this.stream = c.stream(KEY);
    if (stream == null) {
      throw new CommandException("ERR no such key");
    }
    this.groups = stream.groups();
    this.reply = c.reply();
  }

  static void declare(Declarations d) {
    d.add(
        "xinfo",
        -2,
        "readonly BULKY GROUPS_AND_BITS",
        KeySpec.SECOND,
        "Describes a stream or its groups",
        new Subcommands()
            .add(
                "STREAM key [FULL [COUNT n]]",
                -3,
                c -> c.count() == 3 ? new StreamInfo(c).brief() : new StreamInfo(c).full())
            .add("GROUPS key", 3, c -> new StreamInfo(c).groups())
            .add("CONSUMERS key group", 4, c -> new StreamInfo(c).consumers()));
  }

  private byte[] groups() throws CommandException {
    reply.array(groups.all().size());
    for (Group group : groups.all()) {
      named(6, group.name());
      reply.word("consumers").integer(groups.consumers(group.name()).size());
      reply.word("pending").integer(groups.pending(group.name()).size());
      progress(group);
    }
    return reply.done();
  }

  private byte[] consumers() throws CommandException {
    List<Consumer> all = groups.consumers(new GroupDraft(c, KEY, KEY + 1, stream).name);
    reply.array(all.size());
    for (Consumer consumer : all) {
      named(4, consumer.name());
      reply.word("pending").integer(groups.ownedBy(consumer).size());
      reply.word("idle").integer(since(consumer.seenAt()));
      reply.word("inactive").integer(since(consumer.activeAt()));
    }
    return reply.done();
  }

  private long since(long time) {
    return time == GroupRecord.UNKNOWN ? time : Math.max(0, c.nowMillis() - time);
  }

  private byte[] brief() throws CommandException {
    head(10);
    reply.word("groups").integer(groups.all().size());
    if (stream.isEmpty()) {
      return reply.word("first-entry").bulk(null).word("last-entry").bulk(null).done();
    }
    StreamQueries.entry(reply.word("first-entry"), stream.elements().get(0));
    StreamQueries.entry(reply.word("last-entry"), stream.elements().get(stream.size() - 1));
    return reply.done();
  }

  private byte[] full() throws CommandException {
    if (!c.is(3, "full") || (c.count() != 4 && (c.count() != 6 || !c.is(4, "count")))) {
      throw Subcommands.wrongOptions(c);
    }
    long given = c.count() == 4 ? DEFAULT_COUNT : c.integer(5);
    long count = given < 0 ? DEFAULT_COUNT : given == 0 ? Long.MAX_VALUE : given;
    head(9);
    StreamQueries.entries(reply.word("entries"), Span.first(count, stream.elements()));
    reply.word("groups").array(groups.all().size());
    for (Group group : groups.all()) {
      named(7, group.name());
      progress(group);
      pending(groups.pending(group.name()), count, true);
      List<Consumer> consumers = groups.consumers(group.name());
      reply.word("consumers").array(consumers.size());
      for (Consumer consumer : consumers) {
        named(5, consumer.name());
        reply.word("seen-time").integer(consumer.seenAt());
        reply.word("active-time").integer(consumer.activeAt());
        pending(groups.ownedBy(consumer), count, false);
      }
    }
    return reply.done();
  }

  private void head(int fields) throws CommandException {
    long nodes = (stream.size() + NODE_ENTRIES - 1L) / NODE_ENTRIES;
    reply.map(fields).word("length").integer(stream.size());
    reply.word("radix-tree-keys").integer(nodes).word("radix-tree-nodes").integer(nodes + 1);
    reply.word("last-generated-id").id(stream.lastId());
    reply.word("max-deleted-entry-id").id(stream.lastDeleted());
    reply.word("entries-added").integer(stream.entriesAdded());
    reply.word("recorded-first-entry-id").id(stream.firstId());
  }

  /** Begins a group or consumer, and charges for finding its ranges. */
  private void named(int fields, String name) throws CommandException {
    c.charge(4, Effort.LOOKUP);
    reply.map(fields).word("name").word(name);
  }

  private void progress(Group group) throws CommandException {
    reply.word("last-delivered-id").id(group.lastId());
    counter(
        "entries-read", group.entriesRead() == GroupRecord.UNKNOWN ? null : group.entriesRead());
    counter("lag", LagRules.lag(stream, group));
  }

  private void counter(String name, Long value) throws CommandException {
    if (value == null) {
      reply.word(name).bulk(null);
    } else {
      reply.word(name).integer(value);
    }
  }

  private void pending(List<Pending> all, long count, boolean withOwners) throws CommandException {
    List<Pending> shown = Span.first(count, all);
    reply.word("pel-count").integer(all.size()).word("pending").array(shown.size());
    for (Pending entry : shown) {
      reply.array(withOwners ? 4 : 3).id(entry.id());
      if (withOwners) {
        reply.word(entry.consumer());
      }
      reply.integer(entry.deliveredAt()).integer(entry.deliveries());
    }
  }
}
