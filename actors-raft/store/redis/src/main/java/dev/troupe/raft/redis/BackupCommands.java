package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.restore.RestoreGate;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.redis.CommandSpec.OnKeys;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** The commands of {@code troupe backup} and {@code troupe restore}. */
final class BackupCommands {

  private static final Set<String> ON_DATA = Set.of("troupe.backup", "troupe.do", "exec", "watch");

  private BackupCommands() {}

  /** Keeps all but the restore itself from the keys while those are only a part of a backup. */
  static void admit(RedisConnection connection, CommandSpec spec) throws CommandException {
    if (!connection.front().users.gate().admits("store", connection.client().name)
        && (spec.body() instanceof OnKeys
            || ON_DATA.contains(spec.name())
            || isProbe(connection, spec))) {
      throw new CommandException(
          connection.client().name.startsWith(RestoreGate.PASS)
              ? "ERR another command has taken this restore over"
              : "LOADING " + RestoreGate.WHY);
    }
  }

  private static boolean isProbe(RedisConnection connection, CommandSpec spec) {
    return spec.name().equals("ping") && !connection.client().atSentinelPort;
  }

  /** {@code TROUPE.RESTORE <mark>}: see {@link RestoreGate#offer}. */
  static void mark(RedisConnection connection, RespCommand c) throws CommandException {
    connection.requireWriter("troupe.restore");
    String mark = c.utf8(1, "a mark");
    RestoreGate gate = connection.front().users.gate();
    connection.hubCommands().await(() -> gate.offer(mark).handle(BackupCommands::reply));
  }

  private static byte[] reply(Optional<String> newest, Throwable failure) {
    if (failure == null) {
      return Resp.bulk(newest.orElse("").getBytes(UTF_8));
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return Resp.error(
        (cause instanceof IllegalArgumentException ? "ERR " : "TRYAGAIN ") + cause.getMessage());
  }

  /** {@code TROUPE.BACKUP <id> <cursor>}: see {@link KvOp#BACKUP}. */
  static void page(RedisConnection connection, RespCommand c) throws CommandException {
    byte[] query = KvCommand.encode(KvOp.BACKUP, 0, c.integer(1), c.integer(2));
    connection.request(Request.of(KvOp.BACKUP, Revision.HIDES_DUE_KEYS.mark(query)));
  }
}
