package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.redis.resp.RespCommand;

/** {@code TROUPE.BACKUP <id> <cursor>}: see {@link KvOp#BACKUP}. */
final class BackupCommands {

  private BackupCommands() {}

  static void page(RedisConnection connection, RespCommand c) throws CommandException {
    byte[] query = KvCommand.encode(KvOp.BACKUP, 0, c.integer(1), c.integer(2));
    connection.request(Request.of(KvOp.BACKUP, Revision.HIDES_DUE_KEYS.mark(query)));
  }
}
