package dev.troupe.raft.redis;

import dev.troupe.net.users.Login;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** CLIENT and its subcommands. */
final class ClientCommands {

  private static final int MAX_NAME_BYTES = 256;

  private ClientCommands() {}

  static void client(RedisConnection connection, RespCommand c) throws CommandException {
    ClientState client = connection.client();
    if (c.is(1, "id")) {
      c.requireCount(2, "client|id");
      connection.reply(Resp.integer(client.id));
    } else if (c.is(1, "getname")) {
      c.requireCount(2, "client|getname");
      connection.reply(client.name.isEmpty() ? Resp.NULL : Resp.bulk(client.name));
    } else if (c.is(1, "setname")) {
      c.requireCount(3, "client|setname");
      client.name = checkedName(c, 2, "Client names");
      connection.reply(Resp.OK);
    } else if (c.is(1, "setinfo")) {
      c.requireCount(4, "client|setinfo");
      setInfo(client, c);
      connection.reply(Resp.OK);
    } else if (c.is(1, "list")) {
      client.lastCommand = "client|list";
      connection.reply(
          Resp.bulk(
              connection.front().connected.values().stream()
                  .filter(filter(c))
                  .map(ClientCommands::line)
                  .collect(Collectors.joining())));
    } else if (c.is(1, "info")) {
      c.requireCount(2, "client|info");
      client.lastCommand = "client|info";
      connection.reply(Resp.bulk(line(client)));
    } else if (c.is(1, "reply")) {
      c.requireCount(3, "client|reply");
      setReplies(client, c);
      connection.reply(Resp.OK);
    } else if (c.is(1, "no-evict") || c.is(1, "no-touch")) {
      c.requireCount(3, c.is(1, "no-evict") ? "client|no-evict" : "client|no-touch");
      connection.reply(Resp.OK);
    } else {
      throw new CommandException("ERR unknown subcommand '" + c.excerpt(1) + "' of CLIENT");
    }
  }

  /** A client would not read a refusal of this, and take each later reply for another's. */
  private static void setReplies(ClientState client, RespCommand c) throws CommandException {
    if (c.is(2, "skip")) {
      client.skipNextReply();
    } else if (c.is(2, "on") || c.is(2, "off")) {
      client.switchReplies(c.is(2, "on"));
    } else {
      throw CommandException.syntax();
    }
  }

  private static void setInfo(ClientState client, RespCommand c) throws CommandException {
    if (c.is(2, "lib-name")) {
      client.libraryName = checkedName(c, 3, "lib-name");
    } else if (c.is(2, "lib-ver")) {
      client.libraryVersion = checkedName(c, 3, "lib-ver");
    } else {
      throw new CommandException("ERR Unrecognized option '" + c.excerpt(2) + "'");
    }
  }

  static String checkedName(RespCommand c, int argument, String what) throws CommandException {
    String name = c.text(argument);
    boolean plain = name.chars().allMatch(ch -> ch > ' ' && ch < 127);
    if (!plain || name.length() > MAX_NAME_BYTES) {
      throw new CommandException(
          "ERR " + what + " cannot contain spaces, newlines or special characters.");
    }
    return name;
  }

  private static Predicate<ClientState> filter(RespCommand c) throws CommandException {
    if (c.count() == 2) {
      return client -> true;
    }
    if (c.count() == 4 && c.is(2, "type")) {
      return switch (c.excerpt(3).toLowerCase(Locale.ROOT)) {
        case "normal" -> client -> !client.isSubscribed();
        case "pubsub" -> ClientState::isSubscribed;
        case "master", "replica", "slave" -> client -> false;
        default -> throw new CommandException("ERR Unknown client type '" + c.excerpt(3) + "'");
      };
    }
    if (c.count() < 4 || !c.is(2, "id")) {
      throw CommandException.syntax();
    }
    Set<Long> ids = new HashSet<>();
    try {
      for (int i = 3; i < c.count(); i++) {
        ids.add(c.integer(i));
      }
    } catch (CommandException e) {
      throw new CommandException("ERR Invalid client ID");
    }
    return client -> ids.contains(client.id);
  }

  /** All fields of Redis 7, in its order, as libraries parse them; 0 for buffers that we lack. */
  private static String line(ClientState client) {
    long now = System.nanoTime();
    String flags =
        (client.isSubscribed() ? "P" : "")
            + (client.blocked ? "b" : "")
            + (client.queued < 0 ? "" : "x");
    return ("id=" + client.id + " addr=" + client.address + " laddr=" + client.localAddress)
        + (" fd=-1 name=" + client.name)
        + (" age=" + TimeUnit.NANOSECONDS.toSeconds(now - client.openedNanos))
        + (" idle=" + TimeUnit.NANOSECONDS.toSeconds(now - client.activeNanos))
        + (" flags=" + (flags.isEmpty() ? "N" : flags))
        + (" db=" + client.selection.database() + " sub=" + client.channels.size())
        + (" psub=" + client.patterns.size() + " ssub=0 multi=" + client.queued)
        + (" qbuf=" + client.inputBytes + " qbuf-free=0 argv-mem=0 multi-mem=0 rbs=0 rbp=0")
        + (" obl=0 oll=" + client.outstanding + " omem=" + client.outputBytes)
        + (" tot-mem=" + (client.inputBytes + client.outputBytes))
        + (" events=r cmd=" + client.lastCommand + " user=")
        + client.login.user().map(Login::name).orElse("default")
        + (" redir=-1 resp=" + client.protocol)
        + (" lib-name=" + client.libraryName + " lib-ver=" + client.libraryVersion + "\n");
  }
}
