package dev.troupe.raft.kv.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.command.LagRules;
import dev.troupe.raft.kv.value.ConsumerGroups;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.GroupRecord;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import java.util.HashMap;
import java.util.Map;

/**
 * A stream's consumer groups in RDB. Each has its pending entries, and then its consumers with the
 * ids that they own.
 */
final class GroupDump {
  private final RdbInput in;
  private final int type;
  private ConsumerGroups groups = ConsumerGroups.NONE;

  private GroupDump(RdbInput in, int type) {
    this.in = in;
    this.type = type;
  }

  /** In the form of {@link DumpFormat#STREAM_2}. */
  static void write(ConsumerGroups groups, RdbOutput out) {
    out.length(groups.all().size());
    for (Group group : groups.all()) {
      out.string(group.name().getBytes(ISO_8859_1));
      out.id(group.lastId());
      out.length(group.entriesRead());
      out.length(groups.pending(group.name()).size());
      for (Pending entry : groups.pending(group.name())) {
        out.writeBytes(entry.id().toBytes());
        out.little(entry.deliveredAt(), Long.BYTES);
        out.length(entry.deliveries());
      }
      out.length(groups.consumers(group.name()).size());
      for (Consumer consumer : groups.consumers(group.name())) {
        out.string(consumer.name().getBytes(ISO_8859_1));
        out.little(consumer.seenAt(), Long.BYTES);
        out.length(groups.ownedBy(consumer).size());
        groups.ownedBy(consumer).forEach(entry -> out.writeBytes(entry.id().toBytes()));
      }
    }
  }

  static ConsumerGroups read(RdbInput in, int type, StreamValue stream) throws CommandException {
    GroupDump dump = new GroupDump(in, type);
    for (long left = in.length(); left > 0; left--) {
      dump.readGroup(stream);
    }
    return dump.groups;
  }

  private void readGroup(StreamValue stream) throws CommandException {
    String name = GroupRecord.name(in.string());
    StreamId lastId = in.id();
    long read = type >= DumpFormat.STREAM_2 ? in.length() : LagRules.entriesUpTo(stream, lastId);
    require(groups.group(name) == null && read >= GroupRecord.UNKNOWN);
    add(new Group(name, lastId, read));
    Map<StreamId, Pending> unowned = new HashMap<>();
    for (long left = in.length(); left > 0; left--) {
      Pending entry = new Pending(name, in.rawId(), "", in.time(), in.length());
      require(unowned.put(entry.id(), entry) == null);
    }
    for (long left = in.length(); left > 0; left--) {
      readConsumer(name, unowned);
    }
    if (type >= DumpFormat.STREAM_5) {
      StreamDump.requireNone(in, "entries that XNACK has released");
    }
    require(unowned.isEmpty());
  }

  private void readConsumer(String group, Map<StreamId, Pending> unowned) throws CommandException {
    String name = GroupRecord.name(in.string());
    long seenAt = in.time();
    require(groups.consumer(group, name) == null);
    add(new Consumer(group, name, seenAt, type >= DumpFormat.STREAM_3 ? in.time() : seenAt));
    for (long left = in.length(); left > 0; left--) {
      Pending entry = unowned.remove(in.rawId());
      require(entry != null);
      add(new Pending(group, entry.id(), name, entry.deliveredAt(), entry.deliveries()));
    }
  }

  private void add(GroupRecord record) throws CommandException {
    Element stored = record.toElement();
    in.count(2L * Integer.BYTES + stored.name().length + stored.value().length);
    groups = groups.with(record);
  }

  private static void require(boolean wellFormed) throws CommandException {
    if (!wellFormed) {
      throw RdbInput.badFormat();
    }
  }
}
