package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.ConsumerGroups;
import dev.troupe.raft.kv.value.GroupRecord;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;

/** The commands that make and remove consumer groups and consumers. */
final class GroupCommands {
  private static final int KEY = 2;
  private static final int GROUP = 3;

  /** The options of CREATE and SETID. */
  private record Options(boolean makesStream, long entriesRead) {
    static Options of(Execution c) throws CommandException {
      boolean makesStream = false;
      long entriesRead = GroupRecord.UNKNOWN;
      for (int i = 5; i < c.count(); i++) {
        if (c.is(i, "mkstream") && c.is(1, "create")) {
          makesStream = true;
        } else if (!c.is(i, "entriesread") || i + 1 == c.count()) {
          throw Subcommands.wrongOptions(c);
        } else if ((entriesRead = c.integer(++i)) < GroupRecord.UNKNOWN) {
          throw new CommandException("ERR value for ENTRIESREAD must be positive or -1");
        }
      }
      return new Options(makesStream, entriesRead);
    }

    Group group(Execution c, StreamValue stream) throws CommandException {
      StreamId id =
          c.is(4, "$")
              ? stream.lastId()
              : c.is(1, "setid") && (c.is(4, "-") || c.is(4, "+"))
                  ? StreamIds.end(c.excerpt(4), false)
                  : StreamIds.parse(c.excerpt(4), 0);
      return new Group(
          GroupRecord.name(c.bytes(GROUP)), id, Math.min(entriesRead, stream.entriesAdded()));
    }
  }

  private GroupCommands() {}

  static void declare(Declarations d) {
    d.add(
        "xgroup",
        -2,
        "write GROUPS_AND_BITS",
        KeySpec.SECOND,
        "Makes and removes consumer groups",
        new Subcommands()
            .add("CREATE key group id|$ [MKSTREAM] [ENTRIESREAD n]", -5, GroupCommands::create)
            .add("SETID key group id|$ [ENTRIESREAD n]", -5, GroupCommands::setId)
            .add("DESTROY key group", 4, GroupCommands::destroy)
            .add("CREATECONSUMER key group consumer", 5, GroupCommands::createConsumer)
            .add("DELCONSUMER key group consumer", 5, GroupCommands::deleteConsumer));
    d.add(
        "troupe.xrestore",
        7,
        "write denyoom troupe GROUPS_AND_BITS",
        "Restores a consumer or a pending entry",
        GroupCommands::restore);
  }

  private static StreamValue existing(Execution c) throws CommandException {
    StreamValue stream = c.stream(KEY);
    if (stream == null) {
      throw new CommandException(
          "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want"
              + " to use the MKSTREAM option to create an empty stream automatically.");
    }
    return stream;
  }

  private static GroupDraft draft(Execution c) throws CommandException {
    return new GroupDraft(c, KEY, GROUP, existing(c));
  }

  private static byte[] create(Execution c) throws CommandException {
    Options options = Options.of(c);
    StreamValue stream =
        options.makesStream() ? c.get(KEY, StreamValue.class, StreamValue.EMPTY) : existing(c);
    Group group = options.group(c, stream);
    if (stream.groups().group(group.name()) != null) {
      throw new CommandException("BUSYGROUP Consumer Group name already exists");
    }
    c.charge(Effort.CHANGE);
    c.update(KEY, stream, stream.withGroups(stream.groups().with(group)));
    return Resp.OK;
  }

  private static byte[] setId(Execution c) throws CommandException {
    Options options = Options.of(c);
    GroupDraft draft = draft(c);
    draft.put(options.group(c, draft.stream));
    draft.save();
    return Resp.OK;
  }

  private static byte[] destroy(Execution c) throws CommandException {
    StreamValue stream = existing(c);
    ConsumerGroups groups = stream.groups();
    String name = c.text(GROUP);
    if (groups.group(name) == null) {
      return Resp.integer(0);
    }
    c.charge((long) Effort.CHANGE + groups.pending(name).size() + groups.consumers(name).size());
    c.update(KEY, stream, stream.withGroups(groups.withoutGroup(name)));
    return Resp.integer(1);
  }

  private static byte[] createConsumer(Execution c) throws CommandException {
    GroupDraft draft = draft(c);
    if (draft.consumer(4) != null) {
      return Resp.integer(0);
    }
    draft.see(4);
    draft.save();
    return Resp.integer(1);
  }

  private static byte[] deleteConsumer(Execution c) throws CommandException {
    GroupDraft draft = draft(c);
    Consumer consumer = draft.consumer(4);
    if (consumer == null) {
      return Resp.integer(0);
    }
    ConsumerGroups groups = draft.groups();
    long owned = groups.ownedBy(consumer).size();
    c.charge(
        Effort.CHANGE + 2 * Math.min(owned * Effort.CHANGE, groups.pending(draft.name).size()));
    c.update(KEY, draft.stream, draft.stream.withGroups(groups.withoutConsumer(consumer)));
    return Resp.integer(owned);
  }

  /**
   * {@code key group consumer}, then {@code SEEN seen active} or {@code id time deliveries}. No
   * command of Redis sets a consumer's times, or makes a deleted entry pending.
   */
  private static byte[] restore(Execution c) throws CommandException {
    GroupDraft draft = GroupDraft.at(c, 1);
    Consumer known = draft.consumer(3);
    String consumer = (known == null ? draft.see(3) : known).name();
    draft.put(
        c.is(4, "seen")
            ? new Consumer(draft.name, consumer, c.integer(5), c.integer(6))
            : new Pending(
                draft.name,
                StreamIds.parse(c.excerpt(4), 0),
                consumer,
                c.integer(5),
                c.integer(6)));
    draft.save();
    return Resp.OK;
  }
}
