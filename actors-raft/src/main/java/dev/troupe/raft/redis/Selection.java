package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Missing;
import java.util.Set;

/**
 * Keeps a connection from database 0 once it has asked for another. phpredis and ioredis go on
 * after a refused SELECT, and would read, overwrite or flush the keys of other applications.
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
          "quit",
          "reset",
          "select",
          "subscribe",
          "unsubscribe",
          "unwatch");

  private boolean refused;

  /** A queued SELECT 0 lifts no refusal, since its EXEC may never come. */
  void select(RespCommand c, boolean queued) throws CommandException {
    try {
      Limits.database(c, 1);
    } catch (CommandException e) {
      refused = true;
      throw CommandException.refusal(e.getMessage());
    }
    refused &= queued;
  }

  /** A SELECT was rejected before it ran, as for a missing login. */
  void rejected(RespCommand c) {
    refused |= c.count() != 2 || !c.is(1, "0");
  }

  void reset() {
    refused = false;
  }

  void admit(CommandSpec spec, Transaction transaction) throws CommandException {
    if (refused && !WITHOUT_DATABASE.contains(spec.name())) {
      transaction.refuseWatch(spec.name().equals("watch"));
      throw Missing.database();
    }
  }
}
