package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.syntax.Missing;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.Set;

/**
 * A connection's database. After a refused SELECT it has none: phpredis and ioredis go on, and
 * would read, overwrite or flush the keys of other applications.
 */
final class Selection {
  /** These touch no key. Clients need them to finish connecting, and so to hear the refusal. */
  private static final Set<String> WITHOUT_DATABASE =
      Set.of(
          "auth",
          "client",
          "command",
          "config",
          "discard",
          "echo",
          "exec",
          "hello",
          "info",
          "multi",
          "ping",
          "psubscribe",
          "punsubscribe",
          "quit",
          "reset",
          "select",
          "subscribe",
          "unsubscribe",
          "unwatch");

  private boolean refused;
  private int database;

  /** The database of the open transaction's next command. */
  private int queued;

  int database() {
    return database;
  }

  int database(Transaction transaction) {
    return transaction.isOpen() ? queued : database;
  }

  /** A queued SELECT lifts no refusal, since its EXEC may never come. */
  void select(RedisConnection connection, RespCommand c) throws CommandException {
    Transaction transaction = connection.transaction();
    int wanted;
    try {
      wanted = Databases.number(c, 1);
      if (wanted != 0 && connection.client().isOfCluster()) {
        throw new CommandException("ERR SELECT is not allowed in cluster mode");
      }
    } catch (CommandException e) {
      refused = true;
      throw CommandException.refusal(e.getMessage());
    }
    if (!transaction.isOpen()) {
      refused = false;
      database = wanted;
    } else if (wanted != queued && transaction.isWatching()) {
      // The commands behind EXEC are decoded before it is known whether it ran.
      throw CommandException.refusal(
          "UNSUPPORTED a transaction that watches keys cannot select another database");
    }
    queued = wanted;
  }

  void onMulti() {
    queued = database;
  }

  void onExec() {
    database = queued;
  }

  /** A SELECT was rejected before it ran, as for a missing login. */
  void rejected(RespCommand c) {
    refused |= c.count() != 2 || !c.is(1, Integer.toString(database));
  }

  void reset() {
    refused = false;
    database = 0;
  }

  void admit(CommandSpec spec, Transaction transaction, RespCommand c) throws CommandException {
    if (refused && !WITHOUT_DATABASE.contains(spec.name())) {
      transaction.refuseWatch(spec.name().equals("watch"));
      throw Missing.database(c);
    }
  }
}
