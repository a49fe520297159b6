package dev.troupe.replicated;

import dev.troupe.kryo.KryoCodec;
import org.apache.pekko.annotation.InternalApi;

/** Requests, answers and rows as bytes. */
@InternalApi
public final class Wire {
  private static final KryoCodec CODEC = KryoCodec.of(new ReplicatedKryo());

  private Wire() {}

  public static byte[] bytes(Object message) {
    return CODEC.toBytes(message);
  }

  /** Null for null. */
  public static <T> T read(Class<T> type, byte[] bytes) {
    return bytes == null ? null : type.cast(CODEC.fromBytes(bytes));
  }
}
