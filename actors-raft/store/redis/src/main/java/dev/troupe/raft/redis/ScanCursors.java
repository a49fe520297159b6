package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.List;

/**
 * A client of Redis Cluster scans one master after the other, and would miss the slots that go
 * meanwhile to a master that it has finished, or does not know. So its cursors bear a stamp of the
 * map, and fail under another.
 */
final class ScanCursors {
  /** The store's cursors have 46 bits, and JavaScript's clients keep 53. */
  private static final int STAMP_BITS = 7;

  private static final int COUNTS = 10;
  private static final int HASHES = (1 << STAMP_BITS) / COUNTS;

  private ScanCursors() {}

  /** {@code payload} is what the store's syntax has made of {@code typed}. */
  static Request request(SlotMap map, byte[] payload, RespCommand typed) throws CommandException {
    long stamp = stamp(map);
    long cursor = KvFootprint.of(payload).number();
    byte[] plain = payload;
    // For a TYPE that no key has, the syntax has put the end in the cursor's place.
    if (cursor != 0 && cursor == Long.parseLong(typed.excerpt(1))) {
      if (cursor % (1 << STAMP_BITS) != stamp) {
        throw new CommandException(
            "ERR slots have changed their node since this scan began: begin again with cursor 0 at all masters");
      }
      plain = KvCommand.withNumber(payload, cursor >>> STAMP_BITS);
    }
    return Request.of(KvOp.SCAN, plain, reply -> stamped(reply, stamp));
  }

  /** Always differs when one master has come or gone, and mostly after several changes. */
  private static long stamp(SlotMap map) {
    int hash =
        map.ranges().stream().map(range -> range.last() + range.node().name()).toList().hashCode();
    return map.masters() % COUNTS + (long) COUNTS * Math.floorMod(hash, HASHES);
  }

  private static byte[] stamped(byte[] reply, long stamp) {
    if (reply[0] != '*') {
      return reply;
    }
    List<byte[]> page = ReplyWalk.elements(reply);
    String bulk = new String(page.get(0), ISO_8859_1);
    long cursor = Long.parseLong(bulk.substring(bulk.indexOf('\n')).strip());
    return cursor == 0
        ? reply
        : Resp.array(
            List.of(Resp.bulk(Long.toString((cursor << STAMP_BITS) | stamp)), page.get(1)));
  }
}
