package dev.troupe.replicated;

import dev.troupe.kryo.KryoCodec;

/** Requests, answers and rows as bytes. */
final class Wire {
  private static final KryoCodec CODEC = KryoCodec.of(new ReplicatedKryo());

  private Wire() {}

  static byte[] bytes(Object message) {
    return CODEC.toBytes(message);
  }

  /** Null for null. */
  static <T> T read(Class<T> type, byte[] bytes) {
    return bytes == null ? null : type.cast(CODEC.fromBytes(bytes));
  }
}
