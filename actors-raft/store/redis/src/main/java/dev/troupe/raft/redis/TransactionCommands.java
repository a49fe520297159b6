package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.syntax.Refusals;
import dev.troupe.raft.redis.CommandSpec.Immediate;
import dev.troupe.raft.redis.CommandSpec.OnKeys;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.List;
import java.util.Set;

/** MULTI and what belongs to it: a transaction is one entry of the group's log. */
final class TransactionCommands {

  private static final byte[] QUEUED = Resp.simple("QUEUED");

  /** What a transaction does not queue, beside a numbered EXEC. */
  private static final Set<String> NOT_QUEUED =
      Set.of("multi", "exec", "discard", "watch", "quit", "reset");

  private TransactionCommands() {}

  static void multi(RedisConnection connection, RespCommand c) {
    if (connection.transaction().isOpen()) { // goes on all the same, as in Redis
      connection.reply(Resp.error("ERR MULTI calls can not be nested"));
      return;
    }
    connection.transaction().begin();
    connection.client().selection.onMulti();
    connection.reply(Resp.OK);
  }

  static void exec(RedisConnection connection, RespCommand c) throws CommandException {
    connection.request(end(connection));
  }

  /** Ends the transaction, and returns it as one request. */
  static Request end(RedisConnection connection) throws CommandException {
    Request request = connection.transaction().exec(connection.client().isResp2());
    connection.client().selection.onExec();
    return request;
  }

  static void discard(RedisConnection connection, RespCommand c) throws CommandException {
    if (!connection.transaction().isOpen()) {
      throw new CommandException("ERR DISCARD without MULTI");
    }
    connection.transaction().clear();
    connection.reply(Resp.OK);
  }

  /** Nothing behind it is looked at before the versions are there: it may be EXEC. */
  static void watch(RedisConnection connection, RespCommand c) throws CommandException {
    Transaction transaction = connection.transaction();
    if (transaction.isOpen()) { // goes on all the same, as in Redis
      connection.reply(Resp.error("ERR WATCH inside MULTI is not allowed"));
      return;
    }
    List<byte[]> keys = transaction.watch(c);
    if (keys.isEmpty()) {
      connection.reply(Resp.OK);
      return;
    }
    Front front = connection.front();
    byte[] payload = KvCommand.encode(KvOp.WATCH, keys.toArray(new byte[0][]));
    connection.request(
        Request.watch(
            Revision.HIDES_DUE_KEYS.mark(payload),
            front.versionsAreKept,
            reply -> {
              if (!transaction.watched(keys, reply)) {
                return reply;
              }
              front.versionsAreKept = true;
              return Resp.OK;
            }));
  }

  static void unwatch(RedisConnection connection, RespCommand c) {
    connection.transaction().unwatch();
    connection.reply(Resp.OK);
  }

  /** Such a script would fail alone. A full Redis refuses to queue it too. */
  private static boolean mayMeetFullStore(byte[] script) {
    return (script[1] & (KvCommand.STORE_FULL | KvCommand.READ_ONLY)) == KvCommand.STORE_FULL;
  }

  /** True if the command is executed though a transaction is open. */
  static boolean isNotQueued(CommandSpec spec, RespCommand c) {
    return NOT_QUEUED.contains(spec.name()) || spec.name().equals("troupe.do") && c.is(2, "exec");
  }

  /**
   * Adds a command to the transaction. What is wrong in what it says is an error in the reply of
   * EXEC, as in Redis; what is refused is an error at once, and EXEC will execute nothing.
   */
  static void queue(RedisConnection connection, CommandSpec spec, RespCommand c)
      throws CommandException {
    Transaction transaction = connection.transaction();
    try {
      if (spec.body() instanceof OnKeys onKeys && !spec.looksAtAllKeys()) {
        Request request = CommandTable.encode(connection, spec, onKeys, c);
        if (KvCommand.op(request.payload) == KvOp.EVAL && mayMeetFullStore(request.payload)) {
          transaction.noteScript(spec.name().equals("eval") ? c.bytes(1) : null);
          throw connection.front().whyFull();
        }
        transaction.queue(request, spec.grows(c));
      } else if (spec.body() instanceof Immediate immediate) {
        transaction.queue(immediate.reply(c));
      } else if (spec.name().equals("cluster") && !SlotCommands.handles(c)) {
        transaction.queue(ClusterCommands.answer(connection, c));
      } else if (spec.name().equals("select")) {
        connection.client().selection.select(connection, c);
        transaction.queue(Resp.OK);
      } else if (spec.name().equals("role")) {
        transaction.queue(SentinelCommands.role(connection));
      } else if (spec.name().equals("unwatch")) {
        transaction.queue(Resp.OK); // EXEC ends all watching anyway
      } else {
        throw CommandException.refusal(
            "UNSUPPORTED '" + spec.name() + "' is not allowed inside a transaction");
      }
    } catch (CommandException e) {
      if (e.isRefusal() || Refusals.isRefusal(Resp.error(e.getMessage()))) {
        throw e;
      }
      transaction.queue(Resp.error(e.getMessage()));
    }
    connection.reply(QUEUED);
  }
}
