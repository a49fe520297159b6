package dev.troupe.raft.redis;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.List;

/** Commands about the connection itself. */
final class ConnectionCommands {

  private static final byte[] PONG = Resp.simple("PONG");

  private ConnectionCommands() {}

  static byte[] ping(RespCommand c) throws CommandException {
    if (c.count() > 2) {
      throw CommandException.arity("ping");
    }
    return c.count() == 1 ? PONG : Resp.bulk(c.bytes(1));
  }

  static byte[] echo(RespCommand c) {
    return Resp.bulk(c.bytes(1));
  }

  static void select(RedisConnection connection, RespCommand c) throws CommandException {
    connection.client().selection.select(connection, c);
    connection.reply(Resp.OK);
  }

  static void quit(RedisConnection connection, RespCommand c) {
    connection.reply(Resp.OK);
    connection.end();
  }

  static void reset(RedisConnection connection, RespCommand c) {
    connection.transaction().clear();
    Runnable reset =
        () -> {
          connection.client().reset();
          connection.reply(Resp.simple("RESET"));
        };
    connection.subscriber().unsubscribe(connection.subscriber().all(), topic -> {}, reset);
  }

  static void auth(RedisConnection connection, RespCommand c) throws CommandException {
    if (c.count() > 3) {
      throw CommandException.syntax();
    }
    String user = c.count() == 3 ? c.text(1) : "default";
    if (c.count() == 2 && !connection.client().login.isDemanded()) {
      throw new CommandException(
          "ERR AUTH <password> called without any password configured (troupe.redis.password)");
    }
    if (authenticate(connection, user, c.text(c.count() - 1))) {
      connection.reply(Resp.OK);
    }
  }

  /** False if it has ended the connection, which is beyond its user's share. */
  private static boolean authenticate(RedisConnection connection, String user, String password)
      throws CommandException {
    ClientLogin login = connection.client().login;
    boolean right =
        user.equals("default")
            ? !login.isDemanded() || login.byToken(password)
            : login.byPassword(user, password);
    if (!right) {
      login.failed("Redis", user, connection::wake);
      throw new CommandException("WRONGPASS invalid username-password pair or user is disabled.");
    } else if (login.overShare().isPresent()) {
      connection.reply(Resp.error("ERR max number of clients reached: " + login.overShare().get()));
      connection.end();
      return false;
    }
    return true;
  }

  static void hello(RedisConnection connection, RespCommand c) throws CommandException {
    ClientState client = connection.client();
    int protocol = c.count() > 1 ? protocol(c) : client.protocol;
    String name = null;
    for (int i = 2; i < c.count(); i++) {
      if (c.is(i, "auth") && i + 2 < c.count()) {
        if (!authenticate(connection, c.text(i + 1), c.text(i + 2))) {
          return;
        }
        i += 2;
      } else if (c.is(i, "setname") && i + 1 < c.count()) {
        name = ClientCommands.checkedName(c, ++i, "Client names");
      } else {
        throw new CommandException("ERR Syntax error in HELLO option '" + c.excerpt(i) + "'");
      }
    }
    if (!client.login.mayRead()) {
      throw new CommandException(
          "NOAUTH HELLO must be called with the client already authenticated, or with"
              + " AUTH <user> <password>");
    }
    client.protocol = protocol;
    client.name = name == null ? client.name : name;
    connection.reply(greeting(client, connection.front().mode(connection.front().portOf(client))));
  }

  private static int protocol(RespCommand c) throws CommandException {
    long asked;
    try {
      asked = c.integer(1);
    } catch (CommandException e) {
      throw new CommandException("ERR Protocol version is not an integer or out of range");
    }
    if (asked != 2 && asked != 3) {
      throw new CommandException("NOPROTO unsupported protocol version");
    }
    return (int) asked;
  }

  private static byte[] greeting(ClientState client, String mode) {
    return Resp.map(
        List.of(
            Resp.bulk("server"),
            Resp.bulk("redis"),
            Resp.bulk("version"),
            Resp.bulk(InfoReply.COMPATIBLE_VERSION),
            Resp.bulk("proto"),
            Resp.integer(client.protocol),
            Resp.bulk("id"),
            Resp.integer(client.id),
            Resp.bulk("mode"),
            Resp.bulk(mode),
            Resp.bulk("role"),
            Resp.bulk(client.atSentinelPort ? "sentinel" : "master"),
            Resp.bulk("modules"),
            Resp.EMPTY_ARRAY));
  }
}
