package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Decimals;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Scores;
import dev.troupe.raft.kv.value.Unordered;
import java.util.List;
import java.util.Objects;

/** The commands on hashes. */
final class HashCommands {
  private static final byte[] ZERO = {'0'};

  private HashCommands() {}

  static void declare(Declarations d) {
    String grows = "write denyoom fast";
    d.add("hset", -4, grows, "Sets fields", c -> Resp.integer(set(c)));
    d.add("hmset", -4, grows, "Sets fields", HashCommands::setAll);
    d.add("hsetnx", 4, grows, "Sets a new field", c -> Resp.integer(value(c) == null ? set(c) : 0));
    d.add("hincrby", 4, grows, "Adds to a field", HashCommands::increment);
    d.add("hincrbyfloat", 4, grows, "Adds to a field", HashCommands::incrementByFloat);
    d.add("hdel", -3, "write fast", "Deletes fields", c -> MemberCommands.remove(c, c.hash(1)));
    d.add("hget", 3, "readonly fast BULKY", "The value of a field", c -> c.bulk(value(c)));
    d.add("hmget", -3, "readonly fast BULKY", "The values of fields", HashCommands::getSome);
    d.add("hgetall", 2, "readonly BULKY", "All fields and values", HashCommands::getAll);
    d.add(
        "hkeys", 2, "readonly BULKY", "All fields", c -> c.reply().list(c.hash(1).shown()).done());
    d.add("hvals", 2, "readonly BULKY", "All values", c -> values(c, c.hash(1).shown()));
    d.add("hlen", 2, "readonly fast", "How many fields", c -> Resp.integer(c.hash(1).size()));
    d.add(
        "hexists",
        3,
        "readonly fast",
        "Whether a field exists",
        c -> Resp.integer(value(c) == null ? 0 : 1));
    d.add("hstrlen", 3, "readonly fast", "The length of a value", HashCommands::length);
    d.add(
        "hrandfield",
        -2,
        "readonly BULKY RANDOM",
        "Some fields",
        c -> MemberCommands.random(c, Execution::hash, "withvalues"));
    d.add(
        "hscan",
        -3,
        "readonly BULKY",
        "A page of the fields",
        c -> MemberCommands.scan(c, Execution::hash));
  }

  /** Returns the number of new fields. */
  private static int set(Execution c) throws CommandException {
    if (c.count() % 2 != 0) {
      throw CommandException.arity(c.name());
    }
    Unordered before = c.hash(1);
    Unordered after = before;
    c.charge(c.count() / 2 - 1, Effort.CHANGE);
    for (int i = 2; i < c.count(); i += 2) {
      after = after.with(c.bytes(i), c.bytes(i + 1));
    }
    c.update(1, before, after);
    return after.size() - before.size();
  }

  private static byte[] setAll(Execution c) throws CommandException {
    set(c);
    return Resp.OK;
  }

  private static byte[] value(Execution c) throws CommandException {
    Element field = c.hash(1).find(c.bytes(2));
    return field == null ? null : field.value();
  }

  private static byte[] length(Execution c) throws CommandException {
    byte[] value = value(c);
    return Resp.integer(value == null ? 0 : value.length);
  }

  private static byte[] getSome(Execution c) throws CommandException {
    return values(c, MemberCommands.named(c, c.hash(1)));
  }

  private static byte[] values(Execution c, List<Element> fields) throws CommandException {
    Reply reply = c.reply().array(fields.size());
    for (Element field : fields) {
      reply.bulk(field == null ? null : field.value());
    }
    return reply.done();
  }

  private static byte[] getAll(Execution c) throws CommandException {
    List<Element> fields = c.hash(1).shown();
    Reply reply = c.reply().map(fields.size());
    for (Element field : fields) {
      reply.pair(field);
    }
    return reply.done();
  }

  private static byte[] increment(Execution c) throws CommandException {
    long increment = c.integer(3);
    long before =
        new WordList(List.of(Objects.requireNonNullElse(value(c), ZERO)))
            .atLeast(0, Long.MIN_VALUE, "ERR hash value is not an integer");
    long sum = before + increment;
    if (((before ^ sum) & (increment ^ sum)) < 0) {
      throw new CommandException("ERR increment or decrement would overflow");
    }
    put(c, Long.toString(sum).getBytes(ISO_8859_1));
    return Resp.integer(sum);
  }

  private static byte[] incrementByFloat(Execution c) throws CommandException {
    if (Double.isInfinite(Scores.parse(c.bytes(3)))) {
      throw new CommandException("ERR value is NaN or Infinity");
    }
    Decimals.check(c.bytes(3), "ERR value is not a valid float");
    byte[] before = Objects.requireNonNullElse(value(c), ZERO);
    Decimals.check(before, "ERR hash value is not a float");
    c.charge(before.length + c.length(3), Effort.LOOKUP);
    byte[] sum = Decimals.sum(before, c.bytes(3));
    put(c, sum);
    return Resp.bulk(sum);
  }

  private static void put(Execution c, byte[] value) throws CommandException {
    Unordered hash = c.hash(1);
    c.update(1, hash, hash.with(c.bytes(2), value));
  }
}
