package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Members;
import dev.troupe.raft.kv.value.SetValue;
import dev.troupe.raft.kv.value.Unordered;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The commands on sets. */
final class SetCommands {
  private SetCommands() {}

  static void declare(Declarations d) {
    d.add("sadd", -3, "write denyoom fast", "Adds members", SetCommands::add);
    d.add("srem", -3, "write fast", "Removes members", c -> MemberCommands.remove(c, c.set(1)));
    d.add("smove", 4, "write fast MOVES", KeySpec.TWO, "Moves a member", SetCommands::move);
    d.add("spop", -2, "write fast BULKY RANDOM", "Takes some members", SetCommands::pop);
    d.add("scard", 2, "readonly fast", "How many members", c -> Resp.integer(c.set(1).size()));
    d.add(
        "sismember",
        3,
        "readonly fast",
        "Whether it is a member",
        c -> Resp.integer(c.set(1).find(c.bytes(2)) == null ? 0 : 1));
    d.add("smismember", -3, "readonly fast", "Which are members", SetCommands::areMembers);
    d.add("smembers", 2, "readonly BULKY", "All members", c -> reply(c, c.set(1).shown()));
    d.add(
        "srandmember",
        -2,
        "readonly BULKY RANDOM",
        "Some members",
        c -> MemberCommands.random(c, Execution::set, null));
    d.add(
        "sscan",
        -3,
        "readonly BULKY",
        "A page of the members",
        c -> MemberCommands.scan(c, Execution::set));
    d.add(
        "sintercard",
        -3,
        "readonly",
        KeySpec.counted(1),
        "The size of the intersection",
        c -> Algebra.cardinality(c, Execution::set));
    for (Algebra operation : Algebra.values()) {
      d.add(
          "s" + operation.word(),
          -2,
          "readonly BULKY",
          KeySpec.ALL,
          "The " + operation.noun(),
          c -> reply(c, combine(c, operation, 1).shown()));
      d.add(
          "s" + operation.word() + "store",
          -3,
          "write denyoom",
          KeySpec.ALL,
          "Stores the " + operation.noun(),
          c -> c.store(1, combine(c, operation, 2)));
    }
  }

  private static byte[] add(Execution c) throws CommandException {
    Unordered before = c.set(1);
    Unordered after = before;
    c.charge(c.count() - 2, Effort.CHANGE);
    for (byte[] name : c.from(2)) {
      after = after.with(name, null);
    }
    c.update(1, before, after);
    return Resp.integer(after.size() - before.size());
  }

  private static byte[] move(Execution c) throws CommandException {
    Unordered source = c.set(1);
    if (source.isEmpty()) {
      return Resp.integer(0);
    }
    Unordered target = c.set(2);
    byte[] name = c.bytes(3);
    boolean found = source.find(name) != null;
    if (found && !Arrays.equals(c.bytes(1), c.bytes(2))) {
      c.update(1, source, source.without(name));
      c.update(2, target, target.with(name, null));
    }
    return Resp.integer(found ? 1 : 0);
  }

  private static byte[] pop(Execution c) throws CommandException {
    if (c.count() > 3) {
      throw CommandException.syntax();
    }
    long count = c.count() == 3 ? c.positive(2) : 1;
    Unordered before = c.set(1);
    List<Element> taken = MemberCommands.sample(c, before, count);
    Unordered after = SetValue.EMPTY;
    if (taken.size() < before.size() || before.isEmpty()) {

      after = before;
      for (Element member : taken) {
        c.charge(Effort.on(member, Effort.CHANGE));
        after = after.without(member.name());
      }
    }
    c.update(1, before, after);
    return c.count() == 3 ? reply(c, taken) : c.bulk(taken.isEmpty() ? null : taken.get(0).name());
  }

  private static byte[] areMembers(Execution c) throws CommandException {
    return Resp.array(
        MemberCommands.named(c, c.set(1)).stream()
            .map(e -> Resp.integer(e == null ? 0 : 1))
            .toList());
  }

  private static SetValue combine(Execution c, Algebra operation, int firstKey)
      throws CommandException {
    List<Members> sets = new ArrayList<>();
    for (int key = firstKey; key < c.count(); key++) {
      sets.add(c.set(key));
    }
    List<Element> members = operation.members(c, sets, Long.MAX_VALUE);
    c.charge(members.size(), Effort.LOOKUP);
    return SetValue.of(members);
  }

  private static byte[] reply(Execution c, List<Element> members) throws CommandException {
    return c.reply().set(members.size()).names(members).done();
  }
}
