package dev.troupe.shards;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.ShardMessage.Rejected;
import dev.troupe.shards.ShardMessage.Survey;
import java.util.Arrays;

/**
 * Messages as bytes. A first byte that no KvCommand has sets them apart in the first group's log.
 */
final class Wire {
  private static final byte MARK = 0x7f;
  private static final byte MARK_OF_SLOW = 0x7e;
  private static final KryoCodec CODEC =
      KryoCodec.of(new ShardKryo(), new HostingKryo(), new CollectionKryo());

  private Wire() {}

  static byte[] bytes(Object message) {
    byte[] body = CODEC.toBytes(message);
    byte[] marked = new byte[body.length + 1];
    boolean slow = message instanceof Survey survey && KvCommand.op(survey.command()) == KvOp.KEYS;
    marked[0] = slow ? MARK_OF_SLOW : MARK;
    System.arraycopy(body, 0, marked, 1, body.length);
    return marked;
  }

  static boolean isMessage(byte[] bytes) {
    return bytes.length > 0 && (bytes[0] == MARK || bytes[0] == MARK_OF_SLOW);
  }

  static boolean isSlow(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == MARK_OF_SLOW;
  }

  static <T> T read(Class<T> type, byte[] bytes) {
    return type.cast(CODEC.fromBytes(Arrays.copyOfRange(bytes, 1, bytes.length)));
  }

  /** Never throws, as that would stop a group for good. */
  static ShardMessage message(byte[] bytes) {
    try {
      return read(ShardMessage.class, bytes);
    } catch (ClassCastException | IllegalArgumentException e) {
      return new Rejected("these bytes are no message of the sharded store");
    }
  }
}
