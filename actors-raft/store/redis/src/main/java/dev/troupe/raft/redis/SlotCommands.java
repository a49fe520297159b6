package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Slots;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.redis.resp.RespCommand;
import java.nio.ByteBuffer;
import java.util.List;

/** CLUSTER COUNTKEYSINSLOT and GETKEYSINSLOT. As in Redis, another master's slot is empty. */
final class SlotCommands {
  private static final String COUNT = "countkeysinslot";
  private static final String KEYS = "getkeysinslot";

  private SlotCommands() {}

  static boolean handles(RespCommand c) {
    return c.is(1, COUNT) || c.is(1, KEYS);
  }

  static void execute(RedisConnection connection, RespCommand c) throws CommandException {
    boolean counts = c.is(1, COUNT);
    String name = "cluster|" + (counts ? COUNT : KEYS);
    c.requireCount(counts ? 3 : 4, name);
    long slot = c.integer(2);
    long max = counts ? 0 : c.integer(3);
    if (slot < 0 || slot >= Slots.COUNT || max < 0) {
      throw new CommandException(
          counts ? "ERR Invalid slot" : "ERR Invalid slot or number of keys");
    }
    KvOp op = counts ? KvOp.COUNT_IN_SLOT : KvOp.KEYS_IN_SLOT;
    if (!OwnSlots.map(connection, op).map(map -> map.isOwn((int) slot)).orElse(true)) {
      connection.reply(counts ? Resp.integer(0) : Resp.array(List.of()));
      return;
    }
    Front front = connection.front();
    byte[] space = ByteBuffer.allocate(Integer.BYTES).putInt(front.limits.maxReplyBytes()).array();
    byte[] payload =
        counts ? KvCommand.encode(op, 0, slot, 0) : KvCommand.encode(op, 0, slot, max, space);
    connection.request(Request.of(op, Revision.HIDES_DUE_KEYS.mark(payload)));
  }
}
