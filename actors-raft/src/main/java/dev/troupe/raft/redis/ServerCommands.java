package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Glob;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** COMMAND, INFO and CONFIG: what tools ask a server about itself. */
final class ServerCommands {

  private ServerCommands() {}

  static void command(RedisConnection connection, RespCommand c) throws CommandException {
    if (c.count() == 1) {
      connection.reply(CommandReplies.all());
    } else if (c.is(1, "count")) {
      connection.reply(Resp.integer(CommandTable.all().size()));
    } else if (c.is(1, "list")) {
      connection.reply(CommandReplies.names(filter(c)));
    } else if (c.is(1, "getkeys") && c.count() > 2) {
      c.skip(2);
      connection.reply(CommandReplies.keys(c));
    } else if (c.is(1, "info")) {
      connection.reply(c.count() == 2 ? CommandReplies.all() : CommandReplies.some(c));
    } else if (c.is(1, "docs")) {
      connection.reply(CommandReplies.docs(c));
    } else {
      throw new CommandException("ERR unknown subcommand '" + c.excerpt(1) + "' of COMMAND");
    }
  }

  /**
   * The number of keys comes from the group; where that does not answer, INFO does all the same.
   */
  static void info(RedisConnection connection, RespCommand c) {
    Front front = connection.front();
    Optional<IntPredicate> slots = slotsOfKeyspace(connection);
    InfoReply info =
        new InfoReply(front, front.portOf(connection.client()), slots.orElse(slot -> false), c);
    if (!info.wants("keyspace") || slots.isEmpty()) {
      connection.reply(info.without());
      return;
    }
    byte[] dbsize = front.revised(KvCommand.encode(KvOp.DBSIZE));
    connection.request(Request.of(KvOp.DBSIZE, dbsize, info).within(slots.get()));
  }

  /** Those that KEYS would cover. */
  private static Optional<IntPredicate> slotsOfKeyspace(RedisConnection connection) {
    try {
      return Optional.of(
          OwnSlots.map(connection, KvOp.KEYS)
              .<IntPredicate>map(map -> map::isOwn)
              .orElse(slot -> true));
    } catch (CommandException notAgreed) {
      return Optional.empty();
    }
  }

  private static Predicate<CommandSpec> filter(RespCommand c) throws CommandException {
    if (c.count() == 2) {
      return spec -> true;
    }
    if (c.count() == 5 && c.is(2, "filterby")) {
      if (c.is(3, "pattern")) {
        Predicate<String> pattern = pattern(c, 4);
        return spec -> pattern.test(spec.name());
      }
      if (c.is(3, "aclcat")) {
        return spec -> spec.categories().stream().anyMatch(category -> c.is(4, category));
      }
      if (c.is(3, "module")) {
        return spec -> false;
      }
    }
    throw CommandException.syntax();
  }

  private static Predicate<String> pattern(RespCommand c, int argument) {
    Glob glob = new Glob(c.text(argument).toLowerCase(Locale.ROOT).getBytes(ISO_8859_1));
    return name -> glob.matches(name.getBytes(ISO_8859_1));
  }

  /** The group looks like one Redis without replicas, and there is nothing left to wait for. */
  static byte[] waitForReplicas(RespCommand c) throws CommandException {
    c.integer(1);
    if (c.integer(2) < 0) {
      throw new CommandException("ERR timeout is negative");
    }
    return Resp.integer(0);
  }

  static void config(RedisConnection connection, RespCommand c) throws CommandException {
    Front front = connection.front();
    if (c.is(1, "resetstat") && c.count() == 2) {
      connection.requireWriter("config|resetstat");
      front.stats = new Stats(front.usage);
      connection.reply(Resp.OK);
      return;
    }
    if (!c.is(1, "get") || c.count() < 3) {
      throw new CommandException("ERR only CONFIG GET is there; settings are in troupe.redis");
    }
    Map<String, Object> left = settings(front, front.portOf(connection.client()));
    List<byte[]> found = new ArrayList<>();
    for (int i = 2; i < c.count(); i++) {
      for (String name : left.keySet().stream().filter(pattern(c, i)).toList()) {
        found.add(Resp.bulk(name));
        found.add(Resp.bulk(left.remove(name).toString()));
      }
    }
    connection.reply(Resp.map(found));
  }

  /** What tools ask for, as it is here: no database file, every write in the log. */
  private static Map<String, Object> settings(Front front, int port) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("save", "");
    all.put("appendonly", "yes");
    all.put("databases", 1);
    all.put("appendfsync", "always");
    all.put("maxmemory", front.maxBytes());
    all.put("maxmemory-policy", "noeviction");
    all.put("maxclients", front.settings.maxConnections());
    all.put("proto-max-bulk-len", front.limits.maxValueBytes());
    all.put("port", port);
    all.put("timeout", 0);
    return all;
  }
}
