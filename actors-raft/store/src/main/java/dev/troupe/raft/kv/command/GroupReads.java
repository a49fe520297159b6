package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The commands by which consumers take entries, and acknowledge them. */
final class GroupReads {
  private static final long SEEN_WITHIN_MILLIS = 1_000;

  private GroupReads() {}

  static void declare(Declarations d) {
    d.add(
        "xreadgroup",
        -7,
        "write blocking BULKY GROUPS_AND_BITS",
        KeySpec.STREAMS,
        "Delivers entries to a consumer",
        GroupReads::read);
    d.add(
        "xack", -4, "write fast GROUPS_AND_BITS", "Acknowledges entries", GroupReads::acknowledge);
    d.add(
        "troupe.xunread",
        4,
        "readonly fast troupe GROUPS_AND_BITS",
        "How many entries a consumer could get",
        GroupReads::unread);
  }

  private static byte[] read(Execution c) throws CommandException {
    ReadOptions options = ReadOptions.of(c);
    int[] keys = c.keyPositions();
    Map<Integer, List<Element>> found = new LinkedHashMap<>();
    Map<String, StreamValue> changed = new HashMap<>(); // a key may stand twice
    for (int key : keys) {
      GroupDraft draft =
          new GroupDraft(
              c, key, options.groupAt(), changed.getOrDefault(c.text(key), c.stream(key)));
      Consumer consumer = draft.see(options.groupAt() + 1);
      String id = c.excerpt(key + keys.length);
      if (id.equals("$") || id.equals("+")) {
        throw new CommandException(
            "ERR The "
                + id
                + " ID is meaningless in the context of XREADGROUP: give > for new"
                + " entries, or an ID for the consumer's pending ones");
      }
      StreamId after = id.equals(">") ? StreamId.MAX : StreamIds.parse(id, 0);
      if (!after.equals(StreamId.MAX)) { // Redis takes the highest id for >
        found.put(key, deliverAgain(c, draft, consumer, after, options));
      } else if (firstUnread(draft) < draft.stream.size()) {
        found.put(key, deliver(c, draft, consumer, options));
      }
      changed.put(c.text(key), draft.save());
    }
    return StreamQueries.byStream(c, found);
  }

  private static int firstUnread(GroupDraft draft) {
    return draft.stream.countBelow(draft.group().lastId(), true);
  }

  private static List<Element> deliver(
      Execution c, GroupDraft draft, Consumer consumer, ReadOptions options)
      throws CommandException {
    List<Element> entries = options.entries(c, draft.stream, firstUnread(draft));
    c.charge(entries.size());
    // Before the pending list grows for a reply that cannot be given.
    c.reply()
        .requireSpace(entries.stream().mapToLong(e -> StreamId.BYTES + e.value().length).sum());
    Group group = draft.group();
    for (Element entry : entries) {
      StreamId id = StreamId.of(entry.name());
      group = LagRules.afterDelivery(draft.stream, group, id);
      if (!options.noAck()) {
        draft.put(new Pending(draft.name, id, consumer.name(), c.nowMillis(), 1));
      }
    }
    draft.put(group);
    if (!options.noAck()) {
      draft.activate(consumer);
    }
    return entries;
  }

  private static List<Element> deliverAgain(
      Execution c, GroupDraft draft, Consumer consumer, StreamId after, ReadOptions options)
      throws CommandException {
    List<Element> entries = new ArrayList<>();
    List<Pending> owned =
        Span.first(options.count(), draft.groups().ownedBy(consumer, after.next(), StreamId.MAX));
    for (Pending old :
        owned.subList(0, options.fitting(c, owned.size(), i -> entry(draft, owned.get(i))))) {
      c.charge(2, Effort.LOOKUP);
      Element entry = entry(draft, old);
      entries.add(entry);
      if (entry.value() != null) {
        draft.put(
            new Pending(draft.name, old.id(), old.consumer(), c.nowMillis(), old.deliveries() + 1));
      }
    }
    return entries;
  }

  /** An entry that the stream has lost comes without a value. */
  private static Element entry(GroupDraft draft, Pending pending) {
    Element entry = draft.stream.find(pending.id());
    return entry == null ? Element.item(pending.id().toBytes()) : entry;
  }

  private static byte[] acknowledge(Execution c) throws CommandException {
    StreamValue stream = c.stream(1);
    if (stream == null || stream.groups().group(c.text(2)) == null) {
      return Resp.integer(0);
    }
    GroupDraft draft = new GroupDraft(c, 1, 2, stream);
    int before = draft.groups().pending(draft.name).size();
    for (int i = 3; i < c.count(); i++) {
      draft.release(StreamIds.parse(c.excerpt(i), 0));
    }
    return Resp.integer(before - draft.save().groups().pending(draft.name).size());
  }

  /**
   * The query of a blocked consumer. The reply is null if it must write: because the group does not
   * know it, or because others might take it for dead, and drop its pending entries.
   */
  private static byte[] unread(Execution c) throws CommandException {
    GroupDraft draft = GroupDraft.at(c, 1);
    Consumer consumer = draft.consumer(3);
    boolean mustWrite =
        consumer == null
            || (c.extra() > 0
                && c.nowMillis() - consumer.seenAt() > SEEN_WITHIN_MILLIS
                && !draft.groups().ownedBy(consumer).isEmpty());
    return mustWrite ? Resp.NULL : Resp.integer(draft.stream.size() - firstUnread(draft));
  }
}
