package dev.troupe.shards;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.protocol.Operation.Result;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Changes;
import dev.troupe.shards.protocol.ShardMessage.Executed;
import dev.troupe.shards.protocol.ShardMessage.Rejected;
import dev.troupe.shards.protocol.ShardMessage.Survey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * Messages as bytes. A first byte that no KvCommand has sets them apart in the first group's log.
 */
@InternalApi
public final class Wire {

  /**
   * Of a command without {@link Revision#MEASURED_LIMITS}; a larger reply travels beside its
   * message.
   */
  public static final int LARGEST_REPLY = 48 << 20;

  private static final byte MARK = 0x7f;
  private static final byte MARK_OF_SLOW = 0x7e;
  private static final byte MARK_OF_LARGE = 0x7d;
  private static final KryoCodec CODEC =
      KryoCodec.of(new ShardKryo(), new HostingKryo(), new CollectionKryo());

  private Wire() {}

  public static byte[] bytes(Object message) {
    if (message instanceof Executed executed && isLarge(executed)) {
      return withReplyBehind(executed);
    }
    byte[] body = CODEC.toBytes(message);
    byte[] marked = new byte[body.length + 1];
    boolean slow = message instanceof Survey survey && KvCommand.op(survey.command()) == KvOp.KEYS;
    marked[0] = slow ? MARK_OF_SLOW : MARK;
    System.arraycopy(body, 0, marked, 1, body.length);
    return marked;
  }

  /** The codec takes 64 MiB. Only the last reply can be large: see {@code Workspace.run}. */
  private static boolean isLarge(Executed executed) {
    List<Result> results = executed.results();
    long last = results.isEmpty() ? 0 : results.get(results.size() - 1).reply().length;
    return last > LARGEST_REPLY / 2
        && last + executed.changes().values().stream().mapToLong(Changes::bytes).sum()
            > LARGEST_REPLY;
  }

  private static byte[] withReplyBehind(Executed executed) {
    List<Result> results = new ArrayList<>(executed.results());
    byte[] reply = results.remove(results.size() - 1).reply();
    byte[] rest = bytes(new Executed(results, executed.changes()));
    return ByteBuffer.allocate(1 + Integer.BYTES + rest.length + reply.length)
        .put(MARK_OF_LARGE)
        .putInt(rest.length)
        .put(rest)
        .put(reply)
        .array();
  }

  private static Executed readWithReplyBehind(byte[] bytes) {
    int from = 1 + Integer.BYTES;
    int to = from + ByteBuffer.wrap(bytes).getInt(1);
    Executed rest = read(Executed.class, Arrays.copyOfRange(bytes, from, to));
    List<Result> results = new ArrayList<>(rest.results());
    results.add(Result.of(Arrays.copyOfRange(bytes, to, bytes.length)));
    return new Executed(results, rest.changes());
  }

  public static boolean isMessage(byte[] bytes) {
    return bytes.length > 0 && (bytes[0] == MARK || bytes[0] == MARK_OF_SLOW);
  }

  public static boolean isSlow(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == MARK_OF_SLOW;
  }

  public static <T> T read(Class<T> type, byte[] bytes) {
    return type.cast(CODEC.fromBytes(Arrays.copyOfRange(bytes, 1, bytes.length)));
  }

  /** Never throws, as that would stop a group for good. */
  public static ShardMessage message(byte[] bytes) {
    try {
      return bytes.length > 0 && bytes[0] == MARK_OF_LARGE
          ? readWithReplyBehind(bytes)
          : read(ShardMessage.class, bytes);
    } catch (ClassCastException | IllegalArgumentException e) {
      return new Rejected("these bytes are no message of the sharded store");
    }
  }
}
