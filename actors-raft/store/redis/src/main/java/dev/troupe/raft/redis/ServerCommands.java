package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Glob;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** COMMAND and INFO: what tools ask a server about itself. */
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
    if (connection.client().atSentinelPort) {
      SentinelCommands.info(connection, c);
      return;
    }
    Front front = connection.front();
    Optional<IntPredicate> slots = slotsOfKeyspace(connection);
    InfoReply info = new InfoReply(front, front.portOf(connection.client()), c);
    if (!info.wants("keyspace") || slots.isEmpty() || front.isLongWithoutLeader()) {
      connection.reply(info.without());
      return;
    }
    KvOp op = KvOp.DATABASES;
    connection.request(
        Request.of(op, Revision.HIDES_DUE_KEYS.mark(KvCommand.encode(op)), info)
            .within(slots.get()));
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

  static Predicate<String> pattern(RespCommand c, int argument) {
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
}
