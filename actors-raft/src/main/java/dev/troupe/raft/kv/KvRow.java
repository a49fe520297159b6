package dev.troupe.raft.kv;

import dev.troupe.kryo.KryoMessage;

/**
 * What a store has of one key.
 *
 * @param value null if the key is not there
 * @param deadline in log time; {@link Long#MAX_VALUE} for none
 * @param version as {@link KvOp#WATCH} tells it
 */
public record KvRow(byte[] value, long deadline, long version) implements KryoMessage {
  /** The version of a row that is not stored yet. No WATCH has seen it. */
  public static final long CHANGED = Long.MIN_VALUE;

  /** For commands that only ask whether the key is there. */
  public KvRow withoutBytes() {
    return value == null ? this : new KvRow(new byte[0], deadline, version);
  }
}
