package dev.troupe.mapreduce.pipeline.operator;

/**
 * The key of every stage's shuffle. A reduce task gets the values of one group together, sorted by
 * their order, and those of equal order as the input had them.
 */
@SuppressWarnings("ArrayRecordComponent") // Only its bytes are compared.
public record ShuffleKey(byte[] group, byte[] order) {
  /** No bytes, as a group or an order. */
  public static byte[] none() {
    return new byte[0];
  }
}
