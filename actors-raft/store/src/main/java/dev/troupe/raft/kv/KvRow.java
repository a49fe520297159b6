package dev.troupe.raft.kv;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.value.Aggregate;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a store has of one key.
 *
 * @param value null if the key is not there; empty for a collection
 * @param deadline in log time; {@link Long#MAX_VALUE} for none
 * @param version as {@link KvOp#WATCH} tells it
 * @param collection null for a string; internal to Troupe
 */
@InternalApi
@Growing
public record KvRow(byte[] value, long deadline, long version, Aggregate collection)
    implements KryoMessage {
  /** The version of a row that is not stored yet. No WATCH has seen it. */
  public static final long CHANGED = Long.MIN_VALUE;

  /** Of a string, or of a key that is not there. */
  public KvRow(byte[] value, long deadline, long version) {
    this(value, deadline, version, null);
  }

  static KvRow of(Entry entry, long version) {
    return entry.content instanceof Aggregate collection
        ? new KvRow(new byte[0], entry.deadline, version, collection)
        : new KvRow(entry.value(), entry.deadline, version);
  }

  Object content() {
    return collection == null ? value : collection;
  }

  /** For commands that only ask whether the key is there, and for its type. */
  public KvRow withoutBytes() {
    return value == null
        ? this
        : new KvRow(
            new byte[0], deadline, version, collection == null ? null : collection.emptied());
  }

  public KvRow withDeadline(long other) {
    return new KvRow(value, other, version, collection);
  }
}
