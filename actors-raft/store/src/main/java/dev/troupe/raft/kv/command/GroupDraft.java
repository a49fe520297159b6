package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.ConsumerGroups;
import dev.troupe.raft.kv.value.GroupRecord;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;

/** One consumer group as a command reads and changes it. The store sees only what is saved. */
final class GroupDraft {
  /** The work of changing a pending entry, which stands in two trees. */
  private static final int CHANGE = 2 * (Effort.LOOKUP + Effort.CHANGE);

  final StreamValue stream;
  final String name;
  private final Execution c;
  private final int key;
  private ConsumerGroups groups;

  /** {@code key} and {@code group} are positions among the words. The stream may be null. */
  GroupDraft(Execution c, int key, int group, StreamValue stream) throws CommandException {
    this.c = c;
    this.key = key;
    this.stream = stream;
    this.name = c.text(group);
    c.charge(Effort.LOOKUP);
    if (stream == null || stream.groups().group(name) == null) {
      throw missing(c, new String(c.keyName(key), UTF_8), new String(c.bytes(group), UTF_8));
    }
    this.groups = stream.groups();
  }

  /** For a command in which the group's name follows the key. */
  static GroupDraft at(Execution c, int key) throws CommandException {
    return new GroupDraft(c, key, key + 1, c.stream(key));
  }

  private static CommandException missing(Execution c, String key, String group) {
    String either = "NOGROUP No such key '" + key + "' or consumer group '" + group + "'";
    return new CommandException(
        switch (c.name()) {
          case "xgroup", "xinfo" ->
              "NOGROUP No such consumer group '" + group + "' for key name '" + key + "'";
          case "xreadgroup" -> either + " in XREADGROUP with GROUP option";
          default -> either;
        });
  }

  /** The groups of the stream, with the changes so far. */
  ConsumerGroups groups() {
    return groups;
  }

  Group group() {
    return groups.group(name);
  }

  /** Null if the group has no consumer by the name at this position. */
  Consumer consumer(int at) {
    return groups.consumer(name, c.text(at));
  }

  /** Notes that a consumer has asked for entries, and creates it if it is new. */
  Consumer see(int at) throws CommandException {
    Consumer old = consumer(at);
    long activeAt = old == null ? GroupRecord.UNKNOWN : old.activeAt();
    Consumer seen = new Consumer(name, GroupRecord.name(c.bytes(at)), c.nowMillis(), activeAt);
    put(seen);
    return seen;
  }

  /** Notes that a consumer has got entries. */
  void activate(Consumer consumer) throws CommandException {
    put(new Consumer(name, consumer.name(), c.nowMillis(), c.nowMillis()));
  }

  void put(GroupRecord record) throws CommandException {
    c.charge(record instanceof Pending p ? CHANGE + name.length() + p.consumer().length() : CHANGE);
    groups = groups.with(record);
  }

  /** Takes an entry off the pending list, if it is there. */
  void release(StreamId id) throws CommandException {
    c.charge(CHANGE);
    groups = groups.withoutPending(name, id);
  }

  StreamValue save() {
    StreamValue after = stream.withGroups(groups);
    c.update(key, stream, after);
    return after;
  }
}
