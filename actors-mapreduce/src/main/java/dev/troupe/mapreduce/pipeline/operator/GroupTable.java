package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps something for each group that a map side has met, within a bound of memory. Its owner
 * empties it when it is full, so nothing in a result may depend on when that happens.
 */
public final class GroupTable<G> {
  /** The sort buffer takes three eighths of the heap, and broadcast tables a quarter. */
  private static final long LIMIT = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

  /** Of an entry and the objects of its key, beside three times the key's bytes. */
  private static final int ENTRY_BYTES = 160;

  private final Map<Object, G> groups = new HashMap<>();
  private final Function<Object, Object> keyOf;
  private final Codec<Object> codec;
  private final ByteSink bytes;
  private final boolean byEquals;
  private final Function<byte[], G> create;
  private long used;

  /** A table that makes each new entry from its key's bytes. */
  public GroupTable(GroupKey key, Task task, Function<byte[], G> create) {
    this.create = create;
    keyOf = key.code();
    codec = key.type().keyCodec();
    bytes = task.newSink();
    byEquals = key.type().equalsLikeBytes();
  }

  /** The entry of the row's group. */
  public G of(Object row) {
    Object key = keyOf.apply(row);
    G group = groups.get(byEquals ? key : ByteBuffer.wrap(encode(key).array(), 0, bytes.length()));
    return group != null ? group : add(key);
  }

  private G add(Object key) {
    byte[] own = encode(key).toBytes();
    G group = create.apply(own);
    groups.put(byEquals ? key : ByteBuffer.wrap(own), group);
    charge(ENTRY_BYTES + 3L * own.length);
    return group;
  }

  private ByteSink encode(Object key) {
    bytes.clear();
    codec.write(key, bytes);
    return bytes;
  }

  /** Counts memory that an entry has taken. */
  public void charge(long count) {
    used += count;
  }

  /** Whether it must be emptied before the next row. */
  public boolean isFull() {
    return used > LIMIT;
  }

  /** Empties it, and shows each entry for the last time. */
  public void drain(Consumer<G> last) {
    groups.values().forEach(last);
    groups.clear();
    used = 0;
  }
}
