package dev.troupe.raft.redis;

import dev.troupe.raft.Call;
import dev.troupe.raft.SessionOpened;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.redis.CommandSpec.OnKeys;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.List;

/**
 * Exactly once over sockets. {@code TROUPE.SESSION <id> [RESUME] [WINDOW n]} opens or resumes a
 * session; {@code TROUPE.DO <seq> <command...>} is executed at most once, however often and over
 * however many connections and nodes it is sent. The command may be EXEC.
 */
final class SessionCommands {

  private static final int MAX_NAME_BYTES = 256;

  private SessionCommands() {}

  static void open(RedisConnection connection, RespCommand c) throws CommandException {
    connection.requireWriter("troupe.session");
    boolean resume = false;
    long window = 1;
    for (int i = 2; i < c.count(); i++) {
      if (c.is(i, "resume")) {
        resume = true;
      } else if (c.is(i, "window") && i + 1 < c.count()) {
        window = c.integer(++i);
      } else {
        throw CommandException.syntax();
      }
    }
    int most = connection.front().settings.maxSessionWindow();
    if (window < 1 || window > most) {
      throw new CommandException(
          "ERR the window must be from 1 to troupe.redis.max-session-window = " + most);
    }
    if (c.length(1) < 1 || c.length(1) > MAX_NAME_BYTES) {
      throw new CommandException("ERR a session's id has 1 to " + MAX_NAME_BYTES + " bytes");
    }
    int chosen = (int) window;
    ClientState client = connection.client();
    connection.request(
        Request.openSession(
            Call.sessionName(c.utf8(1, "a session's id"), resume),
            reply -> opened(client, chosen, reply)));
  }

  private static byte[] opened(ClientState client, int window, byte[] reply) {
    SessionOpened session = SessionOpened.fromBytes(reply);
    client.session = session.session();
    client.lastSequence = session.lastSequence();
    client.window = window;
    return Resp.array(
        List.of(
            Resp.integer(session.session()),
            Resp.bulk(session.resumed() ? "resumed" : "new"),
            Resp.integer(session.lastSequence())));
  }

  static void execute(RedisConnection connection, RespCommand c) throws CommandException {
    connection.requireWriter("troupe.do");
    ClientState client = connection.client();
    long sequence = c.integer(1);
    if (sequence < 1) {
      throw new CommandException("ERR sequence numbers start at 1");
    }
    if (client.session == Call.NO_SESSION) {
      throw new CommandException("NOSESSION open one with TROUPE.SESSION first");
    }
    c.skip(2);
    CommandSpec spec = CommandTable.known(c);
    Request request = request(connection, spec, c);
    long acknowledged = Math.max(0, sequence - client.window);
    boolean repeat = sequence <= client.lastSequence; // has the reply of whatever it was before
    client.lastSequence = Math.max(client.lastSequence, sequence);
    connection.request(request.numbered(client.session, sequence, acknowledged, repeat));
  }

  private static Request request(RedisConnection connection, CommandSpec spec, RespCommand c)
      throws CommandException {
    if (spec.name().equals("exec")) {
      return TransactionCommands.end(connection);
    }
    if (spec.body() instanceof OnKeys onKeys && !spec.looksAtAllKeys()) {
      Request request = CommandTable.encode(connection, spec, onKeys, c);
      if (CommandTable.blocking(spec, request).isPresent()) {
        throw new CommandException("ERR TROUPE.DO takes no command that blocks");
      }
      return request;
    }
    throw new CommandException(
        "ERR TROUPE.DO takes commands on keys and EXEC, not '" + spec.name() + "'");
  }
}
