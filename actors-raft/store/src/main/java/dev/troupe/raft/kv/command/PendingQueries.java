package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.ConsumerGroups;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.StreamId;
import java.util.ArrayList;
import java.util.List;

/** XPENDING: the entries that a group has delivered, and that nobody has acknowledged. */
final class PendingQueries {
  private static final int WORK_PER_CHECK = 2;

  private PendingQueries() {}

  static void declare(Declarations d) {
    d.add(
        "xpending",
        -3,
        "readonly BULKY GROUPS_AND_BITS",
        "The pending entries of a group",
        c -> c.count() == 3 ? summary(c) : range(c));
  }

  private static byte[] summary(Execution c) throws CommandException {
    GroupDraft draft = GroupDraft.at(c, 1);
    ConsumerGroups groups = draft.groups();
    List<Pending> all = groups.pending(draft.name);
    Reply reply = c.reply().array(4).integer(all.size());
    if (all.isEmpty()) {
      return reply.bulk(null).bulk(null).nullArray().done();
    }
    List<Consumer> consumers = groups.consumers(draft.name);
    c.charge(consumers.size(), 4 * Effort.LOOKUP);
    List<Consumer> owners =
        consumers.stream().filter(one -> !groups.ownedBy(one).isEmpty()).toList();
    reply.id(all.get(0).id()).id(all.get(all.size() - 1).id()).array(owners.size());
    for (Consumer owner : owners) {
      reply.array(2).word(owner.name()).word(Integer.toString(groups.ownedBy(owner).size()));
    }
    return reply.done();
  }

  private static byte[] range(Execution c) throws CommandException {
    int at = c.is(3, "idle") ? 5 : 3;
    if (c.count() < at + 3 || c.count() > 9) {
      throw CommandException.syntax();
    }
    long minIdle = c.is(3, "idle") ? c.integer(4) : 0;
    long count = c.integer(at + 2);
    List<Pending> candidates = candidates(c, at);
    List<Pending> found = new ArrayList<>();
    Reply reply = c.reply();
    for (int i = 0; i < candidates.size() && found.size() < count; i++) {
      c.charge(WORK_PER_CHECK);
      Pending entry = candidates.get(i);
      if (entry.idleMillis(c.nowMillis()) >= minIdle) {
        found.add(entry);
        reply.requireSpace((long) found.size() * StreamId.BYTES);
      }
    }
    reply.array(found.size());
    for (Pending entry : found) {
      reply.array(4).id(entry.id()).word(entry.consumer());
      reply.integer(entry.idleMillis(c.nowMillis())).integer(entry.deliveries());
    }
    return reply.done();
  }

  /** From a position on stand two ids, the count, and perhaps a consumer. */
  private static List<Pending> candidates(Execution c, int at) throws CommandException {
    StreamId low = StreamIds.end(c.excerpt(at), false);
    StreamId high = StreamIds.end(c.excerpt(at + 1), true);
    GroupDraft draft = GroupDraft.at(c, 1);
    if (at + 3 == c.count()) {
      return draft.groups().pending(draft.name, low, high);
    }
    Consumer owner = draft.consumer(at + 3);
    return owner == null ? List.of() : draft.groups().ownedBy(owner, low, high);
  }
}
